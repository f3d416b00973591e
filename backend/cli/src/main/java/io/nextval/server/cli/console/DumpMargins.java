package io.nextval.server.cli.console;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Statement;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Raises the sequences of ids in a dump that runs as a script to the margin of a restore. */
final class DumpMargins {
    private final Map<String, List<String>> creations = new HashMap<>();

    /** Reads a dump in UTF-8. One that lacks its first line stays as it is. */
    DumpMargins(Path dump) throws IOException {
        DumpPositions positions = DumpPositions.read(dump, StandardCharsets.UTF_8);
        Map<String, CreateSequence> created = new HashMap<>();
        Set<QualifiedName> withKeys = new HashSet<>();
        try (BufferedReader text = Files.newBufferedReader(dump)) {
            StatementReader statements = new StatementReader(text);
            for (String sql = statements.next();
                    sql != null && positions != null;
                    sql = statements.next()) {
                Statement statement =
                        sql.contains("CREATE SEQUENCE ") || sql.contains(" ADD ")
                                ? Parser.parseStored(sql)
                                : null;
                if (statement instanceof CreateSequence create) {
                    created.put(sql, create);
                } else if (statement instanceof AddKeys keys) {
                    withKeys.add(keys.name());
                }
            }
            for (Map.Entry<String, CreateSequence> each : created.entrySet()) {
                if (positions != null && !withKeys.contains(each.getValue().name())) {
                    raise(each.getKey(), each.getValue(), positions);
                }
            }
        } catch (SqlException e) {
            throw new IOException("the dump cannot be read: " + e.getMessage(), e);
        }
    }

    private void raise(String sql, CreateSequence create, DumpPositions positions)
            throws SqlException {
        SequenceDefinition dumped = create.options().resolve();
        if (dumped.accounts() || !dumped.numbering().isNone()) {
            return;
        }
        long missing = positions.missingMargin(create.name(), dumped, false, false);
        Position to = new PositionRule(dumped, missing).continued(dumped.start(), false);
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

    /** Returns the statements to run in place of one of the dump. */
    List<String> raised(String sql) {
        return creations.getOrDefault(sql, List.of(sql));
    }
}
