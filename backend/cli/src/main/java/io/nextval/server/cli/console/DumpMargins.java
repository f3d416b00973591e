package io.nextval.server.cli.console;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.backup.DumpMargin;
import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.DumpedSequences;
import io.nextval.server.cli.backup.position.MissingMargins;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.text.PlainText;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Compares the positions in a dump that runs as a script with the margin of a restore. A dump runs
 * as it is or not at all, unless its margin is {@link DumpMargin.Kind#INCOMPLETE}.
 */
final class DumpMargins {
    private static final int NAMES_MAX = 20;

    private final Map<String, List<String>> creations = new HashMap<>();

    /** The sequences whose statements have less than that margin, with the margin of each. */
    private final List<String> tooClose = new ArrayList<>();

    private MissingMargins unchosen = new MissingMargins();
    private boolean mayRefuse;

    /** Reads a dump in UTF-8. One that lacks its first line stays as it is. */
    DumpMargins(Path dump) throws IOException {
        DumpPositions positions = DumpPositions.read(dump, StandardCharsets.UTF_8);
        if (positions == null) {
            return;
        }
        mayRefuse = positions.mayBeRefused();
        Map<String, CreateSequence> created = new LinkedHashMap<>();
        DumpedSequences sequences = new DumpedSequences();
        try (BufferedReader text = Files.newBufferedReader(dump)) {
            StatementReader statements = new StatementReader(text);
            for (String sql = statements.next(); sql != null; sql = statements.next()) {
                if (DumpedSequences.needs(sql)) {
                    Statement statement = Parser.parseStored(sql);
                    sequences.take(statement);
                    if (statement instanceof CreateSequence create) {
                        created.put(sql, create);
                    }
                }
            }
            if (!sequences.ranged().isEmpty()) {
                sequences.ranged().forEach(unchosen::addRanged);
                mayRefuse = true;
                return;
            } else if (positions.margin().isExact()) {
                return;
            }
            unchosen = sequences.missingMargins(positions, name -> true);
            for (Map.Entry<String, CreateSequence> each : created.entrySet()) {
                if (!sequences.hasKeys(each.getValue().name())) {
                    compare(each.getKey(), each.getValue(), positions);
                }
            }
        } catch (SqlException e) {
            throw new IOException("the dump cannot be read: " + e.getMessage(), e);
        }
    }

    private void compare(String sql, CreateSequence create, DumpPositions positions)
            throws SqlException {
        SequenceDefinition dumped = create.options().resolve();
        if (dumped.accounts() || !dumped.numbering().isNone()) {
            return;
        }
        long missing = positions.missingMargin(create.name(), dumped, false, false);
        Position least = positions.leastPosition(create.name(), dumped, false);
        Position to = new PositionRule(dumped, missing).continued(least.value(), least.ended());
        if (missing == 0 || (to.value() == dumped.start() && to.ended() == least.ended())) {
            return;
        }
        tooClose.add(
                String.format(
                        Locale.ROOT,
                        "%s %,d",
                        PlainText.oneLine(create.name().toSql()),
                        positions.margin().values() + missing));
        if (positions.margin().kind() != DumpMargin.Kind.INCOMPLETE) {
            return;
        }
        String creation =
                new CreateSequence(create.name(), false, create.options().withStart(to.value()))
                        .toSql();
        String lastValue =
                "SELECT advance("
                        + SqlQuotes.literal(create.name().toSql())
                        + ", "
                        + to.value()
                        + ")";
        creations.put(sql, to.ended() ? List.of(creation, lastValue) : List.of(creation));
    }

    /** Returns why the dump must not run as a script; null if it may. */
    @Nullable String refusal() {
        return mayRefuse ? doubt() : null;
    }

    private @Nullable String doubt() {
        if (!unchosen.isEmpty()) {
            return unchosen.referToRestore();
        }
        return tooClose.isEmpty() || !creations.isEmpty()
                ? null
                : "load this dump with nextval restore, because at their rates these sequences may have issued more values since the dump than its statements skip: "
                        + margins();
    }

    /** Returns what the operator must know after the load; empty if there is nothing. */
    String message() {
        String notice =
                creations.isEmpty()
                        ? ""
                        : "NOTICE:  " + DumpMarks.ADDED_MARGIN + " Skipped values: " + margins();
        String doubt = doubt();
        return doubt == null
                ? notice
                : (notice
                                + "\nWARNING:  if numbers were issued after it, and before clients resume, "
                                + doubt)
                        .strip();
    }

    private String margins() {
        int more = tooClose.size() - NAMES_MAX;
        return String.join("; ", tooClose.subList(0, Math.min(NAMES_MAX, tooClose.size())))
                + (more > 0 ? "; and " + more + " more" : "");
    }

    /** Returns the statements to run in place of one of the dump. */
    List<String> raised(String sql) {
        return creations.getOrDefault(sql, List.of(sql));
    }
}
