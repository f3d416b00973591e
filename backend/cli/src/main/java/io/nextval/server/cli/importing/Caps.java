package io.nextval.server.cli.importing;

import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.server.text.PlainText;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The statements that keep the sources away from the values of the cluster. PostgreSQL's sequences
 * get caps, which every source can run. The AUTO_INCREMENT counters of MariaDB and MySQL get {@link
 * CounterRanges}, which differ for each source. One thread.
 *
 * <p>Only a sequence that this import has created gets a statement. An older one may have issued
 * values below its next value, so its cap is unknown.
 */
public final class Caps {
    /** Hibernate's optimizers use a block of ids below or above each value. */
    public static final int DISTANCE_IN_INCREMENTS = 2;

    private static final int SHOWN_MAX = 20;

    private final List<String> origins;
    private final boolean hasStatements;
    private final String earlier;
    private final List<String> statements = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    /** By the name in the cluster. */
    private final Map<String, CounterRanges> ranges = new HashMap<>();

    /** By the source. */
    private final Map<String, List<String>> moves = new HashMap<>();

    /**
     * Creates an empty list of caps.
     *
     * @param origins the names of the sources
     * @param hasStatements false if the user must cap the sources, because they are of another
     *     database system or of several
     * @param earlier the statements that earlier imports have written to the same file
     */
    public Caps(List<String> origins, boolean hasStatements, String earlier) {
        this.hasStatements = hasStatements;
        this.origins = origins;
        this.earlier = earlier;
    }

    /**
     * Returns the sequence to import. A new one ends before the ranges of its counters, and is
     * refused if it would inherit an earlier cap.
     */
    MergedSequence prepare(
            MergedSequence merged, List<Share> shares, TargetCluster cluster, long margin)
            throws SQLException {
        if (!hasStatements
                || merged.refusal() != null
                || !(merged.finding() instanceof SourceSequence sequence)) {
            return merged;
        } else if (shares.stream().allMatch(share -> share.counter() != null)) {
            return cluster.place(sequence.name()) != null
                    ? merged
                    : reserve(
                            merged,
                            sequence,
                            new CounterRanges(sequence.target(margin), margin, shares.size()));
        }
        boolean capped =
                shares.stream()
                        .map(share -> " " + share.sqlName() + " " + sequence.bound())
                        .anyMatch(
                                cap -> earlier.contains(cap + ";") || earlier.contains(cap + " "));
        if (capped && cluster.place(sequence.name()) == null) {
            return merged.refused(
                    "its %s is the cap of an earlier import; name that import's cluster in --to. If no application has drawn from that cluster, remove the cap from each source and from the file instead"
                            .formatted(sequence.bound()));
        }
        return merged;
    }

    private MergedSequence reserve(
            MergedSequence merged, SourceSequence sequence, CounterRanges planned) {
        if (sequence.isPast(planned.end())
                || !ColumnLimits.problem(sequence, planned.end()).isEmpty()) {
            return merged.refused(
                    "the cut-over needs the ids up to %s, which do not fit into its column; use a smaller --margin, widen the column, or stop the old instances first and import with --margin 0 in place of --caps"
                            .formatted(planned.end()));
        }
        ranges.put(sequence.name(), planned);
        return new MergedSequence(
                sequence.endingAt(planned.cap(), "until --lift-caps"), null, merged.remarks());
    }

    /** Adds the statements for one sequence of the cluster, or the reason why it has none. */
    void add(Outcome outcome, List<Share> shares) {
        switch (outcome.kind()) {
            case LEFT_ALONE, MOVED_ON, WOULD_MOVE_ON ->
                    leaveOut(
                            outcome,
                            "it was on the cluster before"
                                    + (outcome.isColumn()
                                            ? "; drop it there if it is unused, and import again, or else stop the old instances first"
                                            : ""));
            case CREATED, WOULD_CREATE -> {
                if (outcome.next() == null) {
                    leaveOut(outcome, "it has no next value");
                } else if (outcome.isColumn()) {
                    addMoves(outcome, shares);
                } else if (!hasStatements || shares.get(0).sqlName() == null) {
                    SourceSequence sequence = (SourceSequence) shares.get(0).finding();
                    leaveOut(
                            outcome,
                            "cap it yourself, with %s %s NO CYCLE"
                                    .formatted(
                                            sequence.ascending() ? "MAXVALUE" : "MINVALUE",
                                            cap(sequence, outcome.next())));
                } else {
                    add(outcome, outcome.next(), shares);
                }
            }
            default -> {} // The report shows the failure.
        }
    }

    private static BigInteger cap(SourceSequence sequence, BigInteger boundary) {
        return boundary.subtract(
                sequence.increment().multiply(BigInteger.valueOf(DISTANCE_IN_INCREMENTS)));
    }

    private void addMoves(Outcome outcome, List<Share> shares) {
        CounterRanges planned = ranges.get(outcome.name());
        if (planned == null) {
            leaveOut(
                    outcome,
                    "moving its counter requires InnoDB, and MariaDB 10.3 or MySQL 8.0; stop the old instances first");
            return;
        }
        for (int i = 0; i < shares.size(); i++) {
            Share share = shares.get(i);
            moves.computeIfAbsent(share.origin(), origin -> new ArrayList<>())
                    .add(planned.move(i, Objects.requireNonNull(share.counter())));
        }
    }

    private void add(Outcome outcome, BigInteger boundary, List<Share> shares) {
        Map<String, Integer> sourcesByClause = new LinkedHashMap<>();
        String start = "";
        for (Share share : shares) {
            SourceSequence sequence = (SourceSequence) share.finding();
            BigInteger cap = cap(sequence, boundary);
            if (sequence.cycle()) {
                leaveOut(
                        outcome,
                        "it has CYCLE, so its cap needs NO CYCLE, or it repeats its values");
                return;
            } else if (sequence.isPast(cap)) {
                leaveOut(
                        outcome,
                        "its cap is %s, but %s must keep its %s"
                                .formatted(cap, share.origin(), sequence.bound()));
                return;
            } else if (cap.equals(sequence.ascending() ? sequence.minimum() : sequence.maximum())) {
                leaveOut(outcome, "its cap would leave it one value, which PostgreSQL refuses");
                return;
            }
            if (sequence.start().compareTo(cap) == sequence.increment().signum()) {
                start = " START WITH " + cap; // PostgreSQL refuses a START outside the bounds.
            }
            String bound = sequence.ascending() ? " MAXVALUE " : " MINVALUE ";
            sourcesByClause.merge(share.sqlName() + bound + cap, 1, Integer::sum);
        }
        for (Map.Entry<String, Integer> clause : sourcesByClause.entrySet()) {
            String ifExists = clause.getValue() < origins.size() ? "IF EXISTS " : "";
            statements.add(withLockTimeout("ALTER SEQUENCE " + ifExists + clause.getKey() + start));
        }
    }

    /**
     * Inserts queue behind an ALTER SEQUENCE that waits for an open transaction. A DO block scopes
     * SET LOCAL without BEGIN, so neither a setting nor a failed transaction stays in the session.
     */
    private static String withLockTimeout(String statement) {
        String quote = "$$";
        while (statement.contains(quote)) {
            quote = "$_" + quote.substring(1);
        }
        return "DO %1$s BEGIN SET LOCAL lock_timeout = '1s'; %2$s; END %1$s;"
                .formatted(quote, statement);
    }

    private void leaveOut(Outcome outcome, String reason) {
        leftOut.add("  " + PlainText.oneLine(outcome.name() + ": " + reason));
    }

    /** The statements for all PostgreSQL sources. */
    public List<String> statements() {
        return statements;
    }

    public List<String> origins() {
        return origins;
    }

    /** The lines of the file that moves the counters of one source; empty if it has none. */
    public List<String> script(String origin) {
        List<String> own = moves.get(origin);
        return own == null ? List.of() : CounterRanges.script(origin, own);
    }

    /** The lines that name the sequences without a cap; empty if there is none. */
    public List<String> missing() {
        List<String> lines = new ArrayList<>();
        if (!leftOut.isEmpty()) {
            lines.add(
                    "Action is needed unless these sequences have their caps already: the import cannot write them. See docs/reference/import.md#caps.");
            leftOut.stream().limit(SHOWN_MAX).forEach(lines::add);
        }
        if (leftOut.size() > SHOWN_MAX) {
            lines.add("  and " + (leftOut.size() - SHOWN_MAX) + " more");
        }
        return lines;
    }
}
