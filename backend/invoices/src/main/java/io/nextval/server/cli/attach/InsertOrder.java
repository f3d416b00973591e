package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads from the catalog whether the order of a table's waiting rows is that of their inserts. One
 * thread.
 *
 * <p>It is if the first column of that order gets its value from one ascending counter of the
 * database, at the time of the INSERT. Nothing else counts: a clock can repeat a value or go back,
 * and a block of values that a session has reserved is used up later than the next block.
 */
record InsertOrder(TargetTable target) {
    /** Lists the sequence whose next value is the whole default of a column. */
    private static final String SEQUENCE =
            """
            SELECT CAST(seqrelid AS regclass), seqcache, seqincrement, seqcycle, \
            CASE WHEN has_sequence_privilege(seqrelid, 'SELECT, USAGE') \
            THEN coalesce(pg_sequence_last_value(seqrelid), seqstart - 1) END \
            FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum \
            JOIN pg_sequence ON CASE WHEN attidentity = '' \
            THEN pg_get_expr(adbin, adrelid) = format('nextval(%%L::regclass)', CAST(seqrelid AS regclass)) \
            ELSE seqrelid IN (SELECT objid FROM pg_depend WHERE classid = to_regclass('pg_class') AND deptype = 'i' AND refobjid = attrelid AND refobjsubid = attnum) END \
            WHERE attrelid = to_regclass(%s) AND attname = %s""";

    private static final String AUTO_INCREMENT =
            "SELECT @@global.auto_increment_increment FROM information_schema.columns WHERE table_schema = %s AND table_name = %s AND column_name = %s AND extra LIKE '%%auto_increment%%'";

    /** Every primary key has an index, unless it is another name for the rowid. */
    private static final String ROWID =
            "SELECT 1 FROM pragma_table_info(%1$s) WHERE pk AND name = %2$s AND NOT EXISTS (SELECT 1 FROM pragma_index_list(%1$s) WHERE origin = 'pk')";

    private static final Pattern ASCENDING = Pattern.compile("(?i)\\s+ASC$");

    /** The first term of the order, as SQL. */
    String first() {
        String first = target.description().orderBy().split(",", 2)[0].strip();
        return ASCENDING.matcher(first).replaceFirst("");
    }

    /** Returns why a later event may get a lower number, with the remedy; null if none can. */
    @Nullable String problem() throws SQLException {
        Dialect dialect = target.dialect();
        Field column = target.catalog().field(first());
        if (column == null) {
            boolean isRowid =
                    dialect instanceof SqliteDialect && first().matches("(?i)rowid|_rowid_|oid");
            return isRowid ? null : needsCounter("is no column in ascending order");
        } else if (column.type().matches(".*(date|time).*")) {
            return needsCounter("is a time, which several events can share, as in one transaction");
        } else if (dialect instanceof PostgresDialect) {
            return ofSequence(column);
        }
        String table = dialect.literal(target.catalog().relation().name());
        String name = dialect.literal(column.name());
        String sql =
                dialect instanceof MySqlDialect mySql
                        ? AUTO_INCREMENT.formatted(
                                mySql.schema(target.catalog().relation()), table, name)
                        : ROWID.formatted(table, name);
        List<List<String>> steps = target.session().rows(sql);
        if (steps.isEmpty()) {
            return notCounted();
        }
        return steps.get(0).get(0).equals("1")
                ? null
                : described(
                        "has an auto_increment_increment above 1, with which several servers count independently. Write the events to one server");
    }

    private @Nullable String ofSequence(Field column) throws SQLException {
        Dialect dialect = target.dialect();
        // The sequence is read last, so that it has passed every value that it has given to a row.
        List<Object> greatest =
                column.type().matches("smallint|integer|bigint")
                        ? target.session()
                                .values(
                                        "SELECT CAST(max(%s) AS bigint) FROM %s"
                                                .formatted(first(), target.table()))
                        : List.of();
        List<List<String>> found =
                target.session()
                        .rows(
                                SEQUENCE.formatted(
                                        dialect.literal(target.table()),
                                        dialect.literal(column.name())));
        if (found.isEmpty() || column.isText()) {
            return notCounted();
        }
        List<String> sequence = found.get(0);
        String alter = "ALTER SEQUENCE " + sequence.get(0);
        if (!sequence.get(1).equals("1")) {
            return described(
                    "has a sequence with CACHE %s, so each session uses its own block of values. Run %s CACHE 1"
                            .formatted(sequence.get(1), alter));
        } else if (!sequence.get(2).equals("1")) {
            return needsCounter(
                    "has a sequence with INCREMENT %s, as for an application that assigns blocks of values"
                            .formatted(sequence.get(2)));
        } else if (sequence.get(3).startsWith("t")) {
            return described(
                    "has a sequence that starts again at its end. Run " + alter + " NO CYCLE");
        } else if (!greatest.isEmpty()
                && !sequence.get(4).isEmpty()
                && (Long) greatest.get(0) > Long.parseLong(sequence.get(4))) {
            return described(
                    "has values that its sequence %s has not given. Leave the column to the database, and move the sequence past them with setval"
                            .formatted(sequence.get(0)));
        }
        return null;
    }

    private String notCounted() {
        return needsCounter("does not get its values from a counter of the database");
    }

    private String needsCounter(String problem) {
        String remedy =
                target.dialect() instanceof SqliteDialect
                        ? "Set order-by to rowid, or to an INTEGER PRIMARY KEY, and leave that to the database"
                        : "Set order-by to a column that the database counts up, such as insert_order bigint "
                                + (target.dialect() instanceof PostgresDialect
                                        ? "GENERATED ALWAYS AS IDENTITY"
                                        : "AUTO_INCREMENT UNIQUE");
        return described(problem + ". " + remedy);
    }

    private String described(String problem) {
        return "the numbers may not follow the order of the inserts, because waiting rows are ordered by %s, which %s"
                .formatted(first(), problem);
    }
}
