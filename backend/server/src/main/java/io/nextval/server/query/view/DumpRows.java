package io.nextval.server.query.view;

import static io.nextval.server.query.view.CatalogRows.row;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.query.run.CatalogState;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.state.value.Quota;
import io.nextval.server.state.view.Grant;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.AlterSequenceQuota;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.CreateUser;
import io.nextval.sql.statement.GrantMonitor;
import io.nextval.sql.statement.Password;
import io.nextval.sql.statement.Privilege;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.StatementText;
import io.nextval.sql.statement.UserOptions;
import io.nextval.sql.statement.UserReference;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rows that {@code nextval dump} reads: the statements that recreate each user, schema and
 * sequence. They contain password verifiers, so only superusers and the dump user may read them. A
 * sequence's row reflects a single index of its group's log.
 */
public final class DumpRows {
    /** This many names fit into one statement, however long they are. */
    private static final int GRANTEES_MAX = 200;

    private static final Map<Integer, Privilege> PRIVILEGES =
            new TreeMap<>(
                    Map.of(
                            Privileges.USAGE, Privilege.USAGE,
                            Privileges.SELECT, Privilege.SELECT,
                            Privileges.UPDATE, Privilege.UPDATE,
                            Privileges.CREATE, Privilege.CREATE));

    private final Map<Long, UserInfo> users = new TreeMap<>();

    private DumpRows(CatalogState catalog) {
        catalog.users().forEach(user -> users.put(user.id(), user));
    }

    static Stream<@Nullable Object[]> of(CatalogView view, Execution run) {
        if (!run.session().actor().mayDump()) {
            throw new QueryException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied for view " + view.viewName(),
                    "only superusers and the dump_user may read the dump views");
        }
        CatalogState catalog = run.data().catalog();
        DumpRows rows = new DumpRows(catalog);
        return view == CatalogView.DUMP_SEQUENCES
                ? run.data().sequences().stream().map(rows::sequence)
                : Stream.concat(
                        Stream.<@Nullable Object[]>of(row("cluster", catalog.clusterId(), "", "")),
                        Stream.concat(
                                catalog.users().stream().map(DumpRows::user),
                                catalog.schemas().stream().map(rows::schema)));
    }

    private static @Nullable Object[] user(UserInfo user) {
        String verifier = user.verifier();
        UserOptions options =
                new UserOptions(
                        user.superuser() ? true : null,
                        verifier == null ? null : new Password(verifier));
        Statement create = new CreateUser(user.name(), true, options);
        List<Statement> more =
                user.monitor()
                        ? List.of(new GrantMonitor(false, List.of(UserReference.of(user.name()))))
                        : List.of();
        return row("user", user.name(), create.toSql(), text(more));
    }

    /** A schema's creator owns it, so a former owner who is not a superuser gets grants instead. */
    private @Nullable Object[] schema(SchemaInfo schema) {
        UserInfo owner = users.get(schema.owner());
        List<Grant> grants = new ArrayList<>(schema.grants());
        if (owner != null
                && !owner.superuser()
                && grants.stream().noneMatch(grant -> grant.userId() == owner.id())) {
            grants.add(new Grant(owner.id(), Privileges.ON_SCHEMA));
        }
        List<Statement> more = new ArrayList<>();
        grant(more, new io.nextval.sql.statement.Grant.Schemas(List.of(schema.name())), grants);
        boolean always = schema.id() == 0; // public
        String create = always ? "" : new CreateSchema(schema.name(), true).toSql();
        return row("schema", schema.name(), create, text(more));
    }

    private @Nullable Object[] sequence(SequenceRow row) {
        SequenceInfo info = row.info().repaired();
        QualifiedName name = new QualifiedName(info.schema(), info.name());
        List<Statement> more = new ArrayList<>();
        if (info.definition().leaderBlocks()) {
            more.add(makeOrdered(name, info.definition()));
        }
        List<Grant> grants = new ArrayList<>(info.grants());
        io.nextval.sql.statement.Grant.Target target =
                new io.nextval.sql.statement.Grant.Sequences(List.of(name));
        UserInfo owner = users.get(info.owner());
        if (owner != null) {
            UserReference reference = UserReference.of(owner.name());
            more.add(new AlterSequenceOwner(name, false, reference));
            for (Grant left : info.grants()) {
                if (left.userId() == owner.id()) {
                    Set<Privilege> revoked =
                            privileges(Privileges.ON_SEQUENCE & ~left.privileges());
                    grants.remove(left);
                    more.add(
                            new io.nextval.sql.statement.Grant(
                                    true, revoked, target, List.of(reference)));
                }
            }
        }
        grant(more, target, grants);
        Quota quota = info.sequenceUsage().quota();
        if (!quota.equals(Quota.DEFAULTS)) {
            more.add(new AlterSequenceQuota(name, quota.keys(), quota.accounts()));
        }
        if (info.comment() != null) {
            more.add(new CommentOnSequence(name, info.comment()));
        }
        return row(
                info.schema(),
                info.name(),
                createStatement(row),
                text(more),
                info.lastValue(),
                info.isCalled(),
                info.sequenceUsage().keys() > 0,
                info.isDamaged(),
                info.drawnLastHour(),
                info.drawnLastDay(),
                info.id());
    }

    /**
     * In a dump, only this statement makes a sequence ordered, because earlier releases wrote the
     * same options into the CREATE SEQUENCE of a strict one. It repeats START, since their loaders
     * take any other ALTER SEQUENCE for the end of a sequence's statements.
     */
    private static Statement makeOrdered(QualifiedName name, SequenceDefinition definition) {
        SequenceOptions options =
                SequenceOptions.builder()
                        .start(definition.start())
                        .cache(definition.cache())
                        .ordered(true)
                        .build();
        return new AlterSequence(name, false, options, null);
    }

    /**
     * Returns the statement that recreates a sequence. It lists every option that all versions
     * support, and newer options only if they differ from the default. It omits the secret, which
     * no view shows.
     */
    public static String createStatement(SequenceRow row) {
        return StatementText.of(
                new CreateSequence(
                        new QualifiedName(row.schema(), row.name()),
                        false,
                        SequenceOptions.of(row.definition()).withoutSecrets()));
    }

    /** Adds as few GRANT statements as possible, grouping users with equal privileges. */
    private void grant(
            List<Statement> to, io.nextval.sql.statement.Grant.Target target, List<Grant> grants) {
        Map<Integer, List<UserReference>> grantees = new TreeMap<>();
        for (Grant grant : grants) {
            UserInfo user = users.get(grant.userId());
            if (grant.privileges() != 0 && (user != null || grant.userId() == Privileges.PUBLIC)) {
                grantees.computeIfAbsent(grant.privileges(), same -> new ArrayList<>())
                        .add(user == null ? UserReference.PUBLIC : UserReference.of(user.name()));
            }
        }
        grantees.forEach(
                (bits, all) -> {
                    for (int from = 0; from < all.size(); from += GRANTEES_MAX) {
                        int end = Math.min(all.size(), from + GRANTEES_MAX);
                        to.add(
                                new io.nextval.sql.statement.Grant(
                                        false, privileges(bits), target, all.subList(from, end)));
                    }
                });
    }

    private static Set<Privilege> privileges(int bits) {
        Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
        PRIVILEGES.forEach(
                (bit, privilege) -> {
                    if ((bits & bit) != 0) {
                        privileges.add(privilege);
                    }
                });
        return privileges;
    }

    /** As lines of a script, each statement with its semicolon. */
    private static String text(List<Statement> statements) {
        StringBuilder text = new StringBuilder();
        statements.forEach(statement -> text.append(statement.toSql()).append(";\n"));
        return text.toString();
    }
}
