package io.nextval.server.auditreport;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/**
 * The columns of a report. Those of CSV are fixed; a table shows those that one of its rows uses.
 */
enum Column {
    SERIES,
    PERIOD_START,
    PERIOD,
    PROBLEM,
    CODE,
    FIRST_TEXT,
    LAST_TEXT,
    FIRST_NUMBER,
    NUMBER,
    LAST_NUMBER,
    COUNT,
    SETTLED,
    VOID,
    OPEN,
    SKIPPED,
    OTHER_DATES,
    ON_DATE,
    STATE,
    KEY,
    DRAWN_BY,
    DRAWN_AT,
    ENDED_BY,
    ENDED_AT,
    REASON,
    DETAIL;

    static final List<Column> OF_CSV =
            List.copyOf(
                    EnumSet.complementOf(EnumSet.of(PERIOD, FIRST_TEXT, LAST_TEXT, FIRST_NUMBER)));

    /** The header in CSV. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String title() {
        return this == ON_DATE ? "date" : this == CODE ? "text" : label().replace('_', ' ');
    }

    boolean isNumber() {
        return compareTo(FIRST_NUMBER) >= 0 && compareTo(OTHER_DATES) <= 0;
    }

    /** Whether a line must not break at its hyphens. */
    boolean isOneWord() {
        return this == PERIOD
                || this == ON_DATE
                || this == CODE
                || this == FIRST_TEXT
                || this == LAST_TEXT;
    }
}
