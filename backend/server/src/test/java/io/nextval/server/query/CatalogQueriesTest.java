package io.nextval.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.nextval.server.config.ServerLimits;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.query.run.SessionInfo;
import io.nextval.server.query.value.QueryLimits;
import io.nextval.server.query.view.DumpRows;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.testkit.Size;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

@Timeout(120)
@Tag("thorough")
@Tag("sized")
final class CatalogQueriesTest {
    private static final int DIFFERENT_QUERIES = Size.of(500, 2_000);
    private static final int LATE_CLASSES_MAX = 50;

    private final ListedSource catalog = new ListedSource();
    private final CatalogQueries queries = new CatalogQueries(catalog, Clock.systemUTC());

    @AfterEach
    void close() {
        queries.close();
    }

    private String run(String sql, String... parameters) throws Exception {
        return QueryTranscript.of(queries, sql, List.of(parameters));
    }

    @Test
    void asksOneGroupWhenSchemaAndNameAreGiven() throws Exception {
        run("SELECT * FROM pg_sequences WHERE sequencename = 'orders' AND schemaname = 'public'");
        run("SELECT * FROM nextval.sequences WHERE schema = ? AND name = ?", "shop", "baskets");
        run("SELECT * FROM orders");
        run("SELECT 'shop.baskets'::regclass, has_sequence_privilege('orders', 'USAGE')");
        assertThat(catalog.asked)
                .containsExactly(
                        Set.of(new QualifiedName("public", "orders")),
                        Set.of(new QualifiedName("shop", "baskets")),
                        Set.of(new QualifiedName("public", "orders")),
                        Set.of(
                                new QualifiedName("shop", "baskets"),
                                new QualifiedName("public", "orders")));
    }

    @Test
    void asksForAllWhenOnlyOneUseOfAViewIsBounded() throws Exception {
        run(
                "SELECT count(*) FROM nextval.sequences WHERE schema = 'public' AND name = 'orders'"
                        + " UNION ALL SELECT count(*) FROM nextval.sequences");
        assertThat(catalog.asked).hasSize(1).containsOnlyNulls();
    }

    @Test
    void showsNodesGroupsAndSettingsWhenNoGroupAnswers() throws Exception {
        catalog.silent = true;
        for (String sql :
                List.of(
                        "SHOW NODES",
                        "SHOW GROUPS",
                        "SHOW SETTINGS",
                        "SELECT id FROM nextval.nodes",
                        "SELECT 'pg_class'::regclass, 'int8'::regtype, count(*) FROM pg_depend"
                                + " WHERE classid = 'pg_catalog.pg_class'::regclass",
                        "SELECT g.group_id, n.id FROM nextval.groups g JOIN nextval.nodes n ON"
                                + " g.leader = n.id")) {
            assertThat(run(sql)).as(sql).endsWith(" rows)");
        }
        assertThat(catalog.asked).isEmpty();
    }

    @Test
    void createStatementsMakeTheSameSequenceAgain() throws Exception {
        for (SequenceRow row :
                catalog.sequences((Set<QualifiedName>) null).get(30, TimeUnit.SECONDS)) {
            CreateSequence create = (CreateSequence) Parser.parse(DumpRows.createStatement(row));
            assertThat(create.name()).isEqualTo(new QualifiedName(row.schema(), row.name()));
            assertThat(create.options().resolve()).isEqualTo(row.definition());
        }
    }

    /** All rows together would take more than a query may keep. */
    @Test
    void keepsOnlyTheRowsOfTheLimitWhenItSorts() throws Exception {
        String wide =
                "SELECT a.column_name, repeat('x', 500) AS x FROM information_schema.columns a,"
                        + " information_schema.columns b ORDER BY 2, 1";
        assertThat(run(wide)).startsWith("ERROR 54000 the query needs more memory");
        assertThat(run(wide + " LIMIT 3")).endsWith("(3 rows)");
        assertThat(run(wide + " LIMIT 3 OFFSET 5")).endsWith("(3 rows)");
    }

    /** Rows that are equal to ORDER BY stay in their order, so that pages fit together. */
    @Test
    void pagesOfASortedQueryAddUpToTheFullResult() throws Exception {
        String sorted = "SELECT table_name, column_name FROM information_schema.columns ORDER BY 1";
        String all = run(sorted + " DESC");
        List<String> rows = all.lines().toList().subList(1, (int) all.lines().count() - 1);
        for (int from = 0; from < rows.size(); from += 37) {
            List<String> page = run(sorted + " DESC LIMIT 37 OFFSET " + from).lines().toList();
            assertThat(page.subList(1, page.size() - 1))
                    .isEqualTo(rows.subList(from, Math.min(rows.size(), from + 37)));
        }
        assertThat(run(sorted + " LIMIT 0")).endsWith("(0 rows)");
        assertThat(run(sorted + " LIMIT 9 OFFSET 9223372036854775807")).endsWith("(0 rows)");
        assertThat(run(sorted + " DESC LIMIT 9223372036854775807 OFFSET 0")).isEqualTo(all);
    }

    @Test
    void showsWhereANodeKeepsItsFilesToSuperusersOnly() throws Exception {
        String sql = "SELECT value FROM nextval.settings WHERE name IN ('data', 'listen')";
        assertThat(values(sql, new Actor(7, true)))
                .containsExactly(List.of("/var/lib/nextval"), List.of("10.0.0.1:7650"));
        assertThat(values(sql, new Actor(7, false)))
                .containsExactly(Collections.singletonList(null), List.of("10.0.0.1:7650"));
    }

    private List<List<@Nullable Object>> values(String sql, Actor actor) throws Exception {
        SessionInfo session = new SessionInfo("public", "ann", "nextval", actor);
        return queries.run(Parser.parse(sql), List.of(), session).get(20, TimeUnit.SECONDS).rows();
    }

    @Test
    void describesTheTypesOfColumnsAndParametersWithoutReading() throws Exception {
        Description description =
                queries.describe(
                        Parser.parse(
                                "SELECT name, ? AS given FROM nextval.sequences WHERE last_value >"
                                        + " ? AND schema LIKE ? LIMIT ?"),
                        ListedSource.SESSION);
        assertThat(description.columns().toString())
                .isEqualTo(
                        "[ResultColumn[label=name, typeName=text], ResultColumn[label=given,"
                                + " typeName=text]]");
        assertThat(description.parameterTypes().subList(0, 3))
                .containsExactly("text", "int8", "text");
        assertThat(description.parameterTypes().get(3)).startsWith("int");
        assertThat(catalog.asked).isEmpty();
    }

    @Test
    void differentQueriesLeaveNoClassesAndFewPlansBehind() throws Exception {
        queries.warmUp();
        assertThat(queries.engine().plans().size()).as("planned examples").isEqualTo(3);
        for (int i = 0; i < 100; i++) {
            run(different(i));
        }
        long before = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
        for (int i = 100; i < 100 + DIFFERENT_QUERIES; i++) {
            assertThat(run(different(i))).endsWith(" rows)");
        }
        long after = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
        assertThat(after - before).isLessThan(LATE_CLASSES_MAX);
        assertThat(queries.engine().plans().size()).isLessThanOrEqualTo(QueryLimits.PLANS_MAX);
    }

    /** Each clock reading is an hour later, as on a very busy machine. */
    @Test
    void warmUpToleratesABusyMachine() throws Exception {
        AtomicLong hours = new AtomicLong();
        PlanCache slow = new PlanCache(() -> TimeUnit.HOURS.toNanos(hours.incrementAndGet()));
        try (CatalogQueries busy = new CatalogQueries(catalog, Clock.systemUTC(), slow)) {
            assertThatExceptionOfType(SqlException.class)
                    .isThrownBy(
                            () -> busy.describe(Parser.parse(different(0)), ListedSource.SESSION))
                    .satisfies(e -> assertThat(e.sqlState()).isEqualTo("54001"));
            assertThatCode(busy::warmUp).doesNotThrowAnyException();
        }
    }

    private static String different(int i) {
        return "SELECT name, last_value + "
                + i
                + ", CASE WHEN cycle THEN 'a"
                + i
                + "' ELSE lower(schema) END FROM nextval.sequences WHERE length(name) < "
                + (i + 100)
                + " AND name IN (SELECT sequencename FROM pg_sequences) ORDER BY 2 LIMIT "
                + (i + 1);
    }

    @Test
    void endsJoinsThatNeedTooMuchMemory() throws Exception {
        StringBuilder sql =
                new StringBuilder("SELECT count(*) FROM (SELECT DISTINCT a.column_name");
        for (char table = 'b'; table < 'g'; table++) {
            sql.append(" || ").append(table).append(".column_name");
        }
        sql.append(" FROM information_schema.columns a");
        for (char table = 'b'; table < 'g'; table++) {
            sql.append(", information_schema.columns ").append(table);
        }
        assertThat(run(sql + ") x")).matches("(?s)ERROR (54000|57014) .*");
    }

    /** A hundred texts of a million characters are sorted. */
    @Test
    void endsSortsThatNeedTooMuchMemory() throws Exception {
        String texts = "SELECT repeat('x', 1000000) AS t FROM information_schema.columns LIMIT ";
        assertThat(run("SELECT count(*) FROM (" + texts + "50) a")).contains("50");
        assertThat(run("SELECT length(t) FROM (" + texts + "50) a ORDER BY t LIMIT 1"))
                .contains("1000000");
        assertThat(run("SELECT length(t) FROM (" + texts + "100) a ORDER BY t"))
                .startsWith("ERROR 54000 the query needs more memory than the 64 MB");
    }

    @Test
    void endsQueriesThatRunForTooLong() throws Exception {
        long begin = System.nanoTime();
        String wide = "information_schema.columns ";
        String tables = wide + String.join(", " + wide, List.of("a", "b", "c", "d", "e", "f"));
        assertThat(run("SELECT count(*) FROM " + tables))
                .startsWith("ERROR 57014 canceling statement due to statement timeout");
        assertThat(System.nanoTime() - begin)
                .isGreaterThan(TimeUnit.MILLISECONDS.toNanos(ServerLimits.QUERY_MILLIS.value()));
    }

    @Test
    void endsResultsThatAreTooLarge() throws Exception {
        assertThat(
                        run(
                                "SELECT 1 FROM information_schema.columns a,"
                                        + " information_schema.columns b, nextval.groups c,"
                                        + " nextval.groups d"))
                .startsWith("ERROR 54000 the result has more than");
        assertThat(run("SELECT repeat('x', 900000) FROM information_schema.columns"))
                .startsWith("ERROR 54000 the result has more than 12");
        assertThat(run("SELECT repeat(name, 1000000) FROM nextval.settings"))
                .startsWith("ERROR 54000 a string in the query would have");
    }
}
