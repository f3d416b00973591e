package io.nextval.server.cli.importing;

import static io.nextval.rules.SqlQuotes.mySqlLiteral;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.importing.source.MovableCounter;
import io.nextval.server.text.PlainText;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * The ranges of ids that the cluster and the AUTO_INCREMENT counters of MariaDB or MySQL use during
 * a cut-over.
 *
 * <p>Such a counter has no cap, and follows any higher id that a row brings. So it must stay above
 * the cluster, not below. The cluster gets one margin for each shard, and a MAXVALUE. Each shard
 * gets one margin above that. After the old instances have stopped, {@link Importer} moves the
 * cluster past all counters.
 *
 * @param boundary the cluster's first value
 */
record CounterRanges(BigInteger boundary, long margin, int shards) {
    /** Writers queue behind an ALTER TABLE that waits. MySQL reports stale counters by default. */
    private static final String SETTINGS =
            "SET SESSION lock_wait_timeout = %s /*!80003 , information_schema_stats_expiry = %s */;";

    private static final String MOVE =
            """
            SET @move = IF((SELECT auto_increment FROM information_schema.tables WHERE table_schema = %s AND table_name = %s) >= %s, 'DO 0', %s);
            PREPARE move FROM @move;
            EXECUTE move;\
            """;

    /** Outside of a routine, an invalid setting is the only error that can carry a text. */
    private static final String CHECK =
            "SET SESSION sql_mode = IF(EXISTS (SELECT 1 FROM %s WHERE %s BETWEEN %s AND %s), 'the margin was too small: the table has ids that are reserved for others', @@SESSION.sql_mode);";

    /** The cluster's MAXVALUE. */
    BigInteger cap() {
        return first(0).subtract(BigInteger.ONE);
    }

    /** The first value after all ranges. */
    BigInteger end() {
        return first(shards);
    }

    private BigInteger first(int shard) {
        return boundary.add(
                BigInteger.valueOf(margin).multiply(BigInteger.valueOf((long) shards + shard)));
    }

    /**
     * Returns the statements that move a counter to its range. They skip a counter that is there
     * already, because ALTER TABLE would move it back to the ids of deleted rows. They fail if the
     * counter had passed the boundary.
     */
    String move(int shard, MovableCounter counter) {
        BigInteger first = first(shard);
        String table = quoted(counter.schema()) + "." + quoted(counter.table());
        String alter =
                "ALTER TABLE %s AUTO_INCREMENT = %s, ALGORITHM = INPLACE, LOCK = NONE"
                        .formatted(table, first);
        return MOVE.formatted(
                        mySqlLiteral(counter.schema()),
                        mySqlLiteral(counter.table()),
                        first,
                        mySqlLiteral(alter))
                + "\n"
                + CHECK.formatted(
                        table, quoted(counter.column()), boundary, first.subtract(BigInteger.ONE));
    }

    /** Returns the lines of the file for one shard. */
    static List<String> script(String origin, List<String> moves) {
        List<String> lines = new ArrayList<>();
        lines.add("-- Run this file only in " + PlainText.oneLine(origin));
        lines.add(SETTINGS.formatted(1, 0));
        lines.addAll(moves);
        lines.add(SETTINGS.formatted("DEFAULT", "DEFAULT"));
        return lines;
    }

    private static String quoted(String name) {
        return SqlQuotes.identifier(name, "`");
    }
}
