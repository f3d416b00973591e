package io.nextval.server.query.view;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.Setting;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.NodeRow;
import io.nextval.server.query.run.QueryData;
import io.nextval.server.query.run.QuerySource;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.query.run.SessionInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Produces the rows of the relations lazily from a {@link QueryData}. */
public final class CatalogRows {
    private static final int ANY = Privileges.ON_SEQUENCE;

    private static final Set<String> OF_SUPERUSERS =
            Stream.of(
                            Setting.DATA,
                            Setting.SUPERUSER,
                            Setting.SUPERUSER_PASSWORD_FILE,
                            Setting.TLS_CERT,
                            Setting.TLS_KEY,
                            Setting.TLS_CA)
                    .map(Setting::key)
                    .collect(Collectors.toUnmodifiableSet());

    private CatalogRows() {}

    /**
     * The rows of a relation in one run.
     *
     * @param used selects the columns that the query uses; the others may be null
     */
    public static Iterator<@Nullable Object[]> of(
            Relation relation, Execution run, IntPredicate used) {
        QueryData data = run.data();
        if (relation instanceof Relation.SequenceTable table) {
            SequenceRow sequence = data.sequence(table.name());
            return sequence == null
                    ? List.<@Nullable Object[]>of().iterator()
                    : Stream.<@Nullable Object[]>of(
                                    row(sequence.lastValue(), 0L, sequence.isCalled()))
                            .iterator();
        }
        SessionInfo session = run.session();
        String database = session.database();
        CatalogView view = ((Relation.View) relation).view();
        return switch (view) {
            case SCHEMATA -> schemata(data, session).iterator();
            case SEQUENCES -> accessible(run).map(s -> standard(s, database)).iterator();
            case TABLES -> tables(run).iterator();
            case COLUMNS -> columns(run).iterator();
            case USAGE_PRIVILEGES -> UserRows.usages(data, session).iterator();
            case PG_ROLES -> UserRows.roles(data).iterator();
            case PG_AUTH_MEMBERS -> UserRows.members(data).iterator();
            case PG_USER -> UserRows.users(data).iterator();
            case GRANTS -> UserRows.grants(data, session).iterator();
            case PG_SEQUENCES -> data.sequences().stream().map(s -> pg(s, run)).iterator();
            case NEXTVAL_SEQUENCES -> {
                int[] columns = IntStream.range(0, view.columns().size()).filter(used).toArray();
                int width = view.columns().size();
                yield data.sequences().stream()
                        .map(s -> SequenceColumns.row(s, run, columns, width))
                        .iterator();
            }
            case SEQUENCE_USAGE ->
                    data.sequences().stream().map(s -> UsageRows.of(s, mayRead(s, run))).iterator();
            case NODES -> data.nodes().stream().map(n -> node(n, data)).iterator();
            case GROUPS ->
                    data.groups().stream().map(g -> MoveRows.group(g, data.moves())).iterator();
            case MOVES -> MoveRows.moves(data.catalog().moves()).iterator();
            case PLACEMENT -> MoveRows.placement(data.catalog().moves()).iterator();
            case SETTINGS -> data.settings().stream().map(s -> setting(s, session)).iterator();
            case EVENTS -> data.events().stream().map(StatusRows::event).iterator();
            case ACTIONS, ACTIVITY, ACTIVITY_HISTORY, MEMBERS, PROBLEMS ->
                    StatusRows.of(view, data.report(), run.session().actor()).iterator();
            case CLIENTS ->
                    data
                            .report()
                            .clients(session.actor().seesAllClients() ? null : session.user())
                            .stream()
                            .map(StatusRows::client)
                            .iterator();
            case DUMP_CATALOG, DUMP_SEQUENCES -> DumpRows.of(view, run).iterator();
            default -> PgRows.of(view, run).iterator();
        };
    }

    private static Stream<@Nullable Object[]> schemata(QueryData data, SessionInfo session) {
        Map<String, Long> owners = new TreeMap<>();
        CatalogView.SYSTEM_SCHEMAS.forEach(schema -> owners.put(schema, Actor.NOBODY));
        data.catalog().schemas().forEach(s -> owners.put(s.name(), s.owner()));
        return owners.entrySet().stream()
                .map(schema -> schema(schema.getKey(), schema.getValue(), data, session));
    }

    private static @Nullable Object[] schema(
            String schema, long owner, QueryData data, SessionInfo session) {
        String user = data.catalog().userName(owner, session);
        return row(session.database(), schema, user, null, null, null, null);
    }

    /**
     * The sequences that the user has a privilege on, which the standard's views are limited to.
     */
    private static Stream<SequenceRow> accessible(Execution run) {
        Actor actor = run.session().actor();
        return run.data().sequences().stream()
                .filter(s -> actor.owns(s.info().owner()) || actor.may(ANY, s.info()));
    }

    /** The value issued last, if there is one and the user may read it. */
    public static @Nullable Long lastValue(SequenceRow s, Execution run) {
        return s.isCalled() && mayRead(s, run) ? (Long) s.lastValue() : null;
    }

    private static @Nullable Object[] standard(SequenceRow s, String database) {
        SequenceDefinition d = s.definition();
        return row(
                database,
                s.schema(),
                s.name(),
                d.dataType().sqlName(),
                precision(d.dataType()),
                2L,
                0L,
                String.valueOf(d.start()),
                String.valueOf(d.minValue()),
                String.valueOf(d.maxValue()),
                String.valueOf(d.increment()),
                d.cycle() ? "YES" : "NO");
    }

    static boolean mayRead(SequenceRow s, Execution run) {
        return run.session().actor().mayMonitor(s.info());
    }

    private static @Nullable Object[] pg(SequenceRow s, Execution run) {
        SequenceDefinition d = s.definition();
        return row(
                s.schema(),
                s.name(),
                run.data().catalog().userName(s.info().owner(), run.session()),
                d.dataType().sqlName(),
                d.start(),
                d.minValue(),
                d.maxValue(),
                d.increment(),
                d.cycle(),
                d.cache(),
                lastValue(s, run));
    }

    private static @Nullable Object[] node(NodeRow row, QueryData data) {
        NodeRecord node = row.known().record();
        long led = data.groups().stream().filter(g -> g.leaderNodeId().equals(node.id())).count();
        boolean votes = data.groups().stream().anyMatch(g -> g.members().contains(node.id()));
        return row(
                node.id(),
                new HostPort(node.clientHost(), node.clientPort()).toString(),
                node.raftAddress(),
                known(node.httpAddress()),
                led,
                votes ? "member" : "learner",
                row.behind() < 0 ? null : (Long) row.behind(),
                known(row.known().zone()),
                row.known().leaving());
    }

    /** As in PostgreSQL, only superusers see file locations and the superuser's name. */
    private static @Nullable Object[] setting(QuerySource.SettingRow s, SessionInfo session) {
        boolean shown = session.actor().unlimited() || !OF_SUPERUSERS.contains(s.name());
        return row(s.name(), shown ? s.value() : null, s.defaultValue(), s.description());
    }

    private static Stream<@Nullable Object[]> tables(Execution run) {
        String database = run.session().database();
        Stream<@Nullable Object[]> views =
                Stream.of(CatalogView.values())
                        .map(v -> table(database, v.schema(), v.viewName(), "VIEW"));
        Stream<@Nullable Object[]> sequences =
                accessible(run).map(s -> table(database, s.schema(), s.name(), "SEQUENCE"));
        return Stream.concat(views, sequences);
    }

    private static @Nullable Object[] table(
            String database, String schema, String name, String type) {
        return row(database, schema, name, type, null, null, null, null, null, "NO", "NO", null);
    }

    private static Stream<@Nullable Object[]> columns(Execution run) {
        String database = run.session().database();
        Stream<@Nullable Object[]> views =
                Stream.of(CatalogView.values())
                        .flatMap(v -> columns(database, v.schema(), v.viewName(), v.columns()));
        Stream<@Nullable Object[]> sequences =
                accessible(run)
                        .flatMap(
                                s ->
                                        columns(
                                                database,
                                                s.schema(),
                                                s.name(),
                                                CatalogView.SEQUENCE_COLUMNS));
        return Stream.concat(views, sequences);
    }

    private static Stream<@Nullable Object[]> columns(
            String database, String schema, String table, List<ViewColumn> columns) {
        return IntStream.range(0, columns.size())
                .mapToObj(i -> column(database, schema, table, columns.get(i), i + 1L));
    }

    private static @Nullable Object[] column(
            String database, String schema, String table, ViewColumn column, long ordinal) {
        String type = column.typeName();
        Long precision =
                switch (type) {
                    case "int2" -> precision(DataType.SMALLINT);
                    case "int4" -> precision(DataType.INTEGER);
                    case "int8" -> precision(DataType.BIGINT);
                    default -> null;
                };
        return row(
                database,
                schema,
                table,
                column.name(),
                ordinal,
                null,
                "YES",
                TypeNames.displayName(type),
                null,
                type.equals("text") ? (Long) (1L << 30) : null,
                precision,
                precision == null ? null : (Long) 2L,
                precision == null ? null : (Long) 0L,
                null,
                database,
                "pg_catalog",
                type,
                "NO",
                "NEVER",
                "NO");
    }

    private static Long precision(DataType type) {
        return switch (type.name().toLowerCase(Locale.ROOT)) {
            case "smallint" -> 16L;
            case "integer" -> 32L;
            default -> 64L;
        };
    }

    static @Nullable String known(String text) {
        return text.isEmpty() ? null : text;
    }

    static @Nullable Object[] row(@Nullable Object... values) {
        return values;
    }
}
