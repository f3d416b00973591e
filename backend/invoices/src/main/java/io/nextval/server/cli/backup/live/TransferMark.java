package io.nextval.server.cli.backup.live;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The slot moves and renames that a cluster had committed at one moment. A reader that needs
 * several statements compares the marks from before and after them. Immutable.
 */
public final class TransferMark {
    private static final String QUERY =
            """
            SELECT t.committed_transfers, t.finished_transfers, m.move, m.state
            FROM nextval.placement t LEFT JOIN nextval.moves m
            ON m.state <> 'aborted' AND m.sequences IS NOT NULL\
            """;

    private record Move(long id, boolean finished) {}

    private final long committed;

    /** One less than {@link #committed} while the groups carry out the latest transfer. */
    private final long finished;

    /** The committed moves that the cluster remembers. */
    private final List<Move> moves;

    private TransferMark(long committed, long finished, List<Move> moves) {
        this.committed = committed;
        this.finished = finished;
        this.moves = moves;
    }

    /** Reads the mark from a cluster. */
    public static TransferMark read(Connection cluster) throws SQLException {
        try (Statement statement = cluster.createStatement();
                ResultSet rows = statement.executeQuery(QUERY)) {
            long committed = 0;
            long finished = 0;
            List<Move> moves = new ArrayList<>();
            while (rows.next()) {
                committed = rows.getLong("committed_transfers");
                finished = rows.getLong("finished_transfers");
                String state = rows.getString("state");
                if (state != null) {
                    moves.add(new Move(rows.getLong("move"), state.equals("done")));
                }
            }
            return new TransferMark(committed, finished, moves);
        }
    }

    /**
     * Whether a sequence may have been renamed since an earlier mark. Also true after more moves
     * than the cluster remembers.
     */
    public boolean renamedSince(TransferMark before) {
        return committed - before.finished > movesSince(before).size();
    }

    private List<Move> movesSince(TransferMark before) {
        long last =
                before.moves.stream().filter(Move::finished).mapToLong(Move::id).max().orElse(0);
        return moves.stream().filter(move -> move.id() > last).toList();
    }
}
