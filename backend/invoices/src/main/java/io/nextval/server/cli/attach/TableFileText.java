package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.TableKey;
import io.nextval.server.text.PlainText;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Writes a description as a table file. It leaves out defaults and passwords. */
final class TableFileText {
    private TableFileText() {}

    /** Refuses a description that a table file or a report would change. */
    static void check(InvoiceTable table) {
        for (Map.Entry<TableKey, String> each :
                values(table, table.database().passwordFile(), true).entrySet()) {
            if (!PlainText.isPlain(each.getValue())) {
                throw TargetTable.refusal(
                        table,
                        "write %s on one line, and without tabs or other control characters, as a table file has it"
                                .formatted(each.getKey().key()));
            }
        }
    }

    static String of(InvoiceTable table, @Nullable Path passwordFile, boolean isStrict) {
        StringBuilder text = new StringBuilder();
        values(table, passwordFile, isStrict)
                .forEach((key, value) -> text.append(key.key() + " = " + value + '\n'));
        return text.toString();
    }

    private static Map<TableKey, String> values(
            InvoiceTable table, @Nullable Path passwordFile, boolean isStrict) {
        JdbcColumns columns = table.columns();
        Map<TableKey, String> values = new EnumMap<>(TableKey.class);
        for (TableKey key : TableKey.values()) {
            String value =
                    switch (key) {
                        case DATABASE -> withoutPassword(table.database().url());
                        case DATABASE_USER -> table.database().user();
                        case DATABASE_PASSWORD_FILE ->
                                passwordFile == null
                                        ? null
                                        : passwordFile.toAbsolutePath().toString();
                        case DATABASE_NAME -> table.databaseName();
                        case SEQUENCE -> table.sequence().toSql();
                        case TABLE -> columns.table();
                        case EVENT_LOG -> table.isEventLog() ? "true" : null;
                        case ID_COLUMN -> unless("id", columns.id());
                        case KEY_COLUMN -> columns.key();
                        case NUMBER_COLUMN -> columns.number();
                        case PLACEHOLDER ->
                                columns.placeholder() == null
                                        ? null
                                        : SqlQuotes.literal(columns.placeholder());
                        case SERIES_COLUMN -> columns.series();
                        case DATE_COLUMN -> columns.date();
                        case DEFAULT_TODAY -> columns.setsDate() ? "true" : null;
                        case TIMESTAMP_ZONE -> Objects.toString(columns.timestampZone(), null);
                        case WHERE -> unless(TableDescription.ALL, columns.where());
                        case WHEN -> unless(TableDescription.ALL, columns.when());
                        case ORDER_BY -> columns.orderBy();
                        case TOUCH_COLUMN -> columns.touch();
                        case STRICT_GUARD -> isStrict ? null : "false";
                    };
            if (value != null) {
                values.put(key, value);
            }
        }
        return values;
    }

    private static @Nullable String unless(String usual, String value) {
        return value.equals(usual) ? null : value;
    }

    /**
     * Removes the password of {@code //user:password@host}, and each property that has one: in
     * MySQL's {@code (host=h,password=p)} and {@code (host=h)(password=p)}, or after the path.
     */
    static String withoutPassword(String url) {
        String name = "(?i)[\\w.]*(?:password|pwd)\\d*+\\s*+=";
        return url.replaceFirst("(//[^/@:;?(\\[]*+):(?!\\d*+/)(?:(?![?&;][\\w.]+=).)*@", "$1@")
                .replaceFirst("(//[^/@:;?(\\[]*+):[^/?]*@(?=[^/@?;]*+/)", "$1@")
                .replaceAll("\\(\\s*" + name + "[^,)]*+\\)", "")
                .replaceAll("(?<=\\()\\s*" + name + "[^,)]*+,", "")
                .replaceAll(",\\s*" + name + "[^,)]*+(?=[^(]*\\))", "")
                .replaceAll("(?<=[?&;,])" + name + "[^&]*+&?", "")
                .replaceFirst("[?&]$", "");
    }
}
