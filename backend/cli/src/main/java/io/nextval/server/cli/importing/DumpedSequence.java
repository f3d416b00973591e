package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.Position;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.Statement;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A sequence of a dump, with the statements about it. The last of them gives it the START that it
 * had. So one that is here, and still has the START that it was made with, is one that a load did
 * not finish: it gets its statements again.
 */
final class DumpedSequence {

    private final CreateSequence create;
    private final SequenceDefinition definition;
    private final List<String> more = new ArrayList<>();
    private long start;
    private boolean ended;

    DumpedSequence(CreateSequence create) throws SqlException {
        this.create = create;
        this.definition = create.options().resolve();
        this.start = definition.start();
    }

    String schema() {
        String schema = create.name().schema();
        return schema == null ? "public" : schema;
    }

    String name() {
        return create.name().name();
    }

    /** Takes a statement about it. To draw from it or advance it says that it is at its end. */
    void add(Statement statement, String sql) {
        if (statement instanceof Select || statement instanceof AccountCall) {
            ended = true;
            return;
        }
        more.add(sql);
        if (statement instanceof AlterSequence alter && alter.options().start() != null) {
            start = alter.options().start();
        }
    }

    /** Makes it, or moves the one that is here on, as far as the dump and a margin say. */
    Outcome bring(Connection cluster, ImportOptions options) throws SQLException {
        Position position = position(options.margin());
        TargetCluster target = new TargetCluster(cluster, schema());
        if (!options.dryRun() && make(cluster, position)) {
            drawLast(target, position);
            finish(cluster);
            return outcome(options.margin(), Outcome.Kind.CREATED, "");
        }
        Place place = target.place(name());
        if (place == null && options.dryRun()) {
            return outcome(options.margin(), Outcome.Kind.WOULD_CREATE, "");
        } else if (place == null) {
            throw new SQLException(
                    "another client dropped the sequence during the import; run the import again");
        }
        SourceSequence source = source(position);
        ImportOptions asItIs = new ImportOptions(0, 1, options.dryRun());
        Outcome outcome =
                new Importer(
                                target,
                                asItIs,
                                Map.of(source.source(), definition),
                                Map.of(),
                                Map.of())
                        .existing(source, source.next(), place);
        if (outcome.kind() != Outcome.Kind.FAILED && !options.dryRun()) {
            drawLast(target, position);
            if (place.start() == position.value() && position.value() != start) {
                finish(cluster);
            }
        }
        return outcome;
    }

    SequenceDefinition definition() {
        return definition;
    }

    CounterImport counterImport(DumpedCounters counters, ImportOptions options) {
        return new CounterImport(
                "sequence " + schema() + "." + name(),
                qualifiedName(),
                definition,
                counters,
                options);
    }

    /** Brings it if it has counters; its own position is unused then. */
    Outcome bring(Connection cluster, CounterImport counters) throws SQLException {
        return counters.bring(cluster, create.toSql(), more);
    }

    /** What became of it. */
    Outcome outcome(long margin, Outcome.Kind kind, String detail) {
        Position position = position(margin);
        boolean goes = detail.isEmpty() && kind != Outcome.Kind.NOT_TRIED;
        return new Outcome(
                source(position).source(),
                name(),
                null,
                null,
                goes && !position.ended() ? BigInteger.valueOf(position.value()) : null,
                kind,
                null,
                goes && position.ended() ? "exhausted" : detail);
    }

    private Position position(long margin) {
        return Position.of(definition, definition.start(), ended, margin);
    }

    private SourceSequence source(Position position) {
        BigInteger value = BigInteger.valueOf(position.value());
        return new SourceSequence(
                "sequence " + schema() + "." + name(),
                name(),
                definition.dataType().sqlName(),
                BigInteger.valueOf(definition.increment()),
                BigInteger.valueOf(definition.minValue()),
                BigInteger.valueOf(definition.maxValue()),
                definition.cycle(),
                value,
                null,
                value);
    }

    /** Returns false if it is here already. */
    private boolean make(Connection cluster, Position position) throws SQLException {
        try {
            execute(cluster, position.begin(create).toSql());
            return true;
        } catch (SQLException e) {
            if (SqlState.DUPLICATE_TABLE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    /** Draws up to and with the last value there is, if it is at its end in the dump. */
    private void drawLast(TargetCluster target, Position position) throws SQLException {
        if (!position.ended()) {
            return;
        }
        Place place = target.place(name());
        BigInteger past =
                BigInteger.valueOf(position.value())
                        .add(BigInteger.valueOf(definition.increment()));
        if (place != null && place.isBehind(past)) {
            target.skip(name(), place, past);
        }
    }

    /** Says what else there is to say about one that this dump made. */
    private void finish(Connection cluster) throws SQLException {
        for (String sql : more) {
            try {
                execute(cluster, sql);
            } catch (SQLException e) {
                throw new SQLException(
                        "the sequence exists, but some of its statements were not applied: "
                                + SourceReader.reason(e),
                        e.getSQLState(),
                        e);
            }
        }
    }

    private static void execute(Connection cluster, String sql) throws SQLException {
        try (java.sql.Statement statement = cluster.createStatement()) {
            statement.execute(sql);
        }
    }

    QualifiedName qualifiedName() {
        return new QualifiedName(schema(), name());
    }
}
