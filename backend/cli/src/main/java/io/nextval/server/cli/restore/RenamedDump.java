package io.nextval.server.cli.restore;

import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.records.DumpSource;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.AlterSequenceQuota;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.Statement;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A dump whose sequences have the names that they got later. The call that marks a sequence as
 * exhausted keeps the old name, because no load runs it.
 */
public final class RenamedDump implements DumpSource {
    private final DumpSource dump;
    private final SequenceChanges changes;

    private RenamedDump(DumpSource dump, SequenceChanges changes) {
        this.dump = dump;
        this.changes = changes;
    }

    /** Applies the renames among the changes, or refuses one that does not fit the dump. */
    public static DumpSource of(DumpSource dump, SequenceChanges changes)
            throws SQLException, IOException {
        if (!changes.hasRenames()) {
            return dump;
        }
        Set<QualifiedName> names = new HashSet<>();
        dump.read(
                sql -> sql.contains("CREATE SEQUENCE "),
                statement -> {
                    if (statement instanceof CreateSequence create) {
                        names.add(create.name());
                    }
                });
        changes.requireRenamesFit(names);
        return new RenamedDump(dump, changes);
    }

    @Override
    public void read(Predicate<String> needed, RecordSink to) throws SQLException, IOException {
        dump.read(
                needed,
                statement -> {
                    if (statement instanceof CreateSequence create) {
                        String schema = name(create.name()).schema();
                        if (schema != null && !Objects.equals(schema, create.name().schema())) {
                            to.take(new CreateSchema(schema, true));
                        }
                    }
                    to.take(renamed(statement));
                });
    }

    private QualifiedName name(QualifiedName dumped) {
        return changes.newName(dumped);
    }

    private Statement renamed(Statement statement) {
        if (statement instanceof CreateSequence create) {
            return new CreateSequence(name(create.name()), create.ifNotExists(), create.options());
        } else if (statement instanceof AlterSequence alter) {
            return new AlterSequence(
                    name(alter.name()), alter.ifExists(), alter.options(), alter.restart());
        } else if (statement instanceof AdvanceCounters advance) {
            return new AdvanceCounters(name(advance.name()), advance.positions());
        } else if (statement instanceof AlterCounters alter) {
            return new AlterCounters(name(alter.name()), alter.setting(), alter.value());
        } else if (statement instanceof AddAccounts accounts) {
            return new AddAccounts(name(accounts.name()), accounts.packed());
        } else if (statement instanceof AddKeys keys) {
            return new AddKeys(name(keys.name()), keys.packed());
        } else if (statement instanceof AlterSequenceOwner alter) {
            return new AlterSequenceOwner(name(alter.name()), alter.ifExists(), alter.owner());
        } else if (statement instanceof AlterSequenceQuota quota) {
            return new AlterSequenceQuota(name(quota.name()), quota.keys(), quota.accounts());
        } else if (statement instanceof CommentOnSequence comment) {
            return new CommentOnSequence(name(comment.name()), comment.comment());
        } else if (statement instanceof Grant grant
                && grant.target() instanceof Grant.Sequences on) {
            return new Grant(
                    grant.revoke(),
                    grant.privileges(),
                    new Grant.Sequences(on.names().stream().map(this::name).toList()),
                    grant.grantees());
        }
        return statement;
    }
}
