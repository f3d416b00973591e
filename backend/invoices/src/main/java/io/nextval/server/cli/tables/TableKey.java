package io.nextval.server.cli.tables;

import java.util.Locale;

/** A part of a table's description. Its key in a file is the name of its option, without dashes. */
public enum TableKey {
    DATABASE,
    DATABASE_USER,
    DATABASE_PASSWORD_FILE,
    DATABASE_NAME,
    SEQUENCE,
    TABLE,
    EVENT_LOG,
    ID_COLUMN,
    KEY_COLUMN,
    NUMBER_COLUMN,
    PLACEHOLDER,
    SERIES_COLUMN,
    DATE_COLUMN,
    DEFAULT_TODAY,
    TOUCH_COLUMN,
    TIMESTAMP_ZONE,
    WHERE,
    WHEN,
    ORDER_BY,
    STRICT_GUARD;

    /** Returns the key in a file, such as {@code id-column}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the option, such as {@code --id-column}. */
    public String option() {
        return "--" + key();
    }
}
