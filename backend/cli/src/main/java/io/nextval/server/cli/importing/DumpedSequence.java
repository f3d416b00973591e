package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.DumpedAccess;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.Statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A sequence of a dump, with the statements about it that follow its CREATE SEQUENCE. */
final class DumpedSequence {

    private final CreateSequence create;
    private final List<Statement> more = new ArrayList<>();
    private SequenceOptions original;
    private boolean startIsDrawn;
    private boolean loading;

    DumpedSequence(CreateSequence create) {
        this.create = create;
        this.original = create.options();
        this.loading = Boolean.TRUE.equals(original.loading());
    }

    QualifiedName name() {
        return new QualifiedName(
                Objects.requireNonNullElse(create.name().schema(), "public"), create.name().name());
    }

    /** Adds a statement about this sequence. A draw or an advance marks its START as drawn. */
    void add(Statement statement) {
        if (statement instanceof Select || statement instanceof AccountCall) {
            startIsDrawn = true;
        } else if (statement instanceof AlterSequence alter) {
            Long start = alter.options().start();
            original = start == null ? original : original.withStart(start);
            loading &= alter.options().loading() == null;
        } else {
            more.add(statement);
        }
    }

    /** Its import, with the privileges of the users that the cluster has. */
    SequenceLoad load(DumpRecords.Survey survey, DumpedAccess access, ImportOptions given)
            throws SqlException {
        QualifiedName name = name();
        SequenceDefinition dumped = create.options().resolve();
        DumpPositions dump = given.dump();
        ImportOptions options =
                dump == null || !given.byRule()
                        ? given
                        : given.withMargin(
                                dump.missingMargin(
                                        name,
                                        dumped,
                                        startIsDrawn,
                                        survey.withRecords().contains(name)));
        Position from =
                dump == null
                        ? new Position(dumped.start(), startIsDrawn, false)
                        : dump.leastPosition(name, dumped, startIsDrawn);
        SequenceLoad load =
                new SequenceLoad(
                        "sequence " + name.schema() + "." + name.name(),
                        null,
                        name,
                        original.resolve(),
                        new PositionRule(dumped, options.margin())
                                .continued(from.value(), from.ended()),
                        survey.counters().get(name),
                        options);
        if (from.ended()) {
            load.markUsed();
        }
        for (Statement statement : more) {
            Statement possible = access.withoutMissingUsers(statement);
            if (possible != null) {
                load.add(possible);
            }
        }
        if (loading && !survey.endedLater().contains(name)) {
            load.leaveUnfinished();
        }
        return load;
    }
}
