package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.TableKey;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Objects;

/** Writes a description as a table file. It leaves out defaults and passwords. */
final class TableFileText {
    private TableFileText() {}

    static String of(InvoiceTable table, @Nullable Path passwordFile) {
        JdbcColumns columns = table.columns();
        StringBuilder text = new StringBuilder();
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
                    };
            if (value != null) {
                text.append(key.key()).append(" = ").append(value).append('\n');
            }
        }
        return text.toString();
    }

    private static @Nullable String unless(String usual, String value) {
        return value.equals(usual) ? null : value;
    }

    /** Removes the password of {@code //user:password@host}, and each property that has one. */
    static String withoutPassword(String url) {
        return url.replaceFirst("(//[^/@:;?]*+):[^/;?]*@", "$1@")
                .replaceAll(
                        "(?i)(?<=[?&;,(])[\\w.]*(?:password|pwd)\\d*+\\s*+=(?:(?<=\\(password=)[^)]*+|[^&]*+)&?",
                        "")
                .replaceFirst("[?&]$", "");
    }
}
