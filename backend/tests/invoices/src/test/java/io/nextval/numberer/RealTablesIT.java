package io.nextval.numberer;

import static io.nextval.numberer.Lab.CLUSTER;
import static io.nextval.numberer.Lab.LONG;
import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.execute;
import static io.nextval.numberer.Lab.number;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.mariadb.MariaDb;
import io.nextval.numberer.Engines.Engine;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Placeholders, conditions, keys, ids and series, as the tables of applications have them. */
@Timeout(120)
final class RealTablesIT {
    private static final String FIRST = "0a1b2c3d-0000-4000-8000-00000000000f";
    private static final String SECOND = "0a1b2c3d-0000-4000-8000-00000000001f";
    private static final String BY_SERIES = "CREATE SEQUENCE inv WITH SERIES WITH ACCOUNTS";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("real_tables");
    @RegisterExtension static final MariaDb MARIADB = new MariaDb("shop");
    @RegisterExtension static final Engines ENGINES = new Engines(POSTGRES, MARIADB);
    @RegisterExtension final Lab lab = new Lab();

    static Stream<Arguments> placeholders() {
        return Stream.of(Engine.POSTGRESQL, Engine.MYSQL, Engine.MARIADB, Engine.H2, Engine.SQLITE)
                .flatMap(
                        engine ->
                                Stream.of(
                                        Arguments.of(engine, "varchar(20)", ""),
                                        Arguments.of(engine, "char(20)", ""),
                                        Arguments.of(engine, "char(20)", "/"),
                                        Arguments.of(engine, "int", "0"),
                                        Arguments.of(engine, "varchar(20)", "it's ?\\")));
    }

    @ParameterizedTest
    @MethodSource("placeholders")
    void aPlaceholderStandsForNoNumber(Engine engine, String type, String placeholder)
            throws Exception {
        String url = ENGINES.create(engine, "id int PRIMARY KEY, code " + type + " NOT NULL");
        cluster(SEQUENCE);
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement insert =
                        connection.prepareStatement(
                                "INSERT INTO invoice VALUES (1, '77'), (2, ?)")) {
            insert.setObject(1, type.equals("int") ? Integer.valueOf(placeholder) : placeholder);
            insert.execute();
        }
        DocumentNumberer numberer = lab.start(lab.invoices(url).placeholder(placeholder));

        awaitStates("settled|1");
        assertThat(number(numberer, 1)).isEqualTo("77");
        assertThat(number(numberer, 2)).isEqualTo(type.equals("int") ? "1" : "INV-1");
        assertThat(lab.loggedBesidesConstraint()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Oracle", "MSSQLServer"})
    void theModesOfH2TakeAnEmptyPlaceholder(String mode) throws Exception {
        String url = "jdbc:h2:mem:" + mode + ";DB_CLOSE_DELAY=-1;MODE=" + mode;
        execute(
                url,
                "CREATE TABLE invoice (id int PRIMARY KEY, code varchar(20), "
                        + Engines.key(Engine.H2)
                        + ")",
                "INSERT INTO invoice VALUES (1, 'OLD-1'), (2, ''), (3, NULL)");
        cluster(SEQUENCE);
        DocumentNumberer numberer = lab.start(lab.invoices(url).placeholder(""));

        awaitStates("settled|2");
        assertThat(List.of(number(numberer, 1), number(numberer, 2), number(numberer, 3)))
                .containsExactly("OLD-1", "INV-1", "INV-2");
    }

    @Test
    void aNumberThatEqualsThePlaceholderIsRefused() throws Exception {
        String url = ENGINES.create(Engine.POSTGRESQL, "id int PRIMARY KEY, code int NOT NULL");
        cluster("CREATE SEQUENCE inv MINVALUE 0 START 0 WITH ACCOUNTS");
        execute(url, "INSERT INTO invoice VALUES (1, 0), (2, 0)");
        DocumentNumberer numberer = lab.start(lab.invoices(url).placeholder("0"));

        assertThat(number(numberer, 2)).isEqualTo("1");
        assertThatThrownBy(() -> number(numberer, 1)).hasMessageContaining("is the placeholder");
    }

    @ParameterizedTest
    @EnumSource
    void aBlankNumberThatIsNotThePlaceholderIsReportedOnFinalRowsOfTheSequence(Engine engine)
            throws Exception {
        String url = ENGINES.create(engine, "id int PRIMARY KEY, code varchar(20)");
        cluster(SEQUENCE);
        execute(
                url,
                "INSERT INTO invoice VALUES (1, ''), (2, ''), (3, '/'), (4, ''), (5, '0'), (6, ' ')");
        DocumentNumberer numberer =
                lab.start(lab.invoices(url).placeholder("/").when("id <> 1").where("id <> 2"));

        lab.awaitLogged("invoice 4 cannot be numbered: its number is ''");
        lab.awaitLogged("invoice 5 cannot be numbered: its number is '0'");
        lab.awaitLogged("invoice 6 cannot be numbered: its number is ''");
        assertThat(number(numberer, 3)).isEqualTo("INV-1");
        assertThatThrownBy(() -> number(numberer, 1)).hasMessageContaining("is a draft");
        assertThat(lab.loggedBesidesConstraint()).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "SQLITE"})
    void rowsOutsideTheConditionAreNotTheSequences(Engine engine) throws Exception {
        String url =
                ENGINES.create(engine, "id int PRIMARY KEY, kind varchar(9), code varchar(20)");
        cluster(SEQUENCE);
        execute(
                url,
                "INSERT INTO invoice VALUES (1, 'credit', 'CN-1'), (2, 'credit', NULL), (3, NULL, 'X'), (4, 'bill', NULL), (5, 'invoice', NULL)");
        DocumentNumberer numberer =
                lab.start(lab.invoices(url).where("kind = 'invoice' OR kind = 'bill'"));

        assertThat(number(numberer, 5)).isEqualTo("INV-2");
        for (int id = 1; id <= 3; id++) {
            int other = id;
            assertThatThrownBy(() -> number(numberer, other))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(e.getSQLState()).isEqualTo("55000"));
        }
        awaitStates("settled|2");
    }

    @Test
    void conditionsMayHaveTheQuestionMarksOfPostgres() throws Exception {
        String url = ENGINES.create(Engine.POSTGRESQL, "id int PRIMARY KEY, data jsonb, code text");
        cluster(SEQUENCE);
        execute(
                url,
                "INSERT INTO invoice VALUES (1, '{\"a\": 1}'), (2, '{\"a\": 1, \"paid?\": 1}')");
        DocumentNumberer numberer =
                lab.start(
                        lab.invoices(url)
                                .where("data ?| array['a', 'b'] AND data ?? 'a'")
                                .when("data ? 'paid?' AND data ?& array[$$paid?$$, E'paid?']"));

        assertThat(number(numberer, 2)).isEqualTo("INV-1");
        awaitStates("settled|1");
        assertThat(lab.loggedBesidesConstraint()).isEmpty();
    }

    /** Each with the type of the column, and the SQL for a UUID's text. */
    static Stream<Arguments> keys() {
        UnaryOperator<String> text = uuid -> "'" + uuid + "'";
        UnaryOperator<String> digits = uuid -> text.apply(uuid).replace("-", "");
        UnaryOperator<String> capitals = uuid -> text.apply(uuid).toUpperCase(Locale.ROOT);
        UnaryOperator<String> bytes = uuid -> "X" + digits.apply(uuid);
        UnaryOperator<String> bytea = uuid -> "decode(" + digits.apply(uuid) + ", 'hex')";
        return Stream.of(
                Arguments.of(Engine.POSTGRESQL, "uuid", text),
                Arguments.of(Engine.POSTGRESQL, "text", capitals),
                Arguments.of(Engine.POSTGRESQL, "char(36)", digits),
                Arguments.of(Engine.POSTGRESQL, "bytea", bytea),
                Arguments.of(Engine.MYSQL, "char(32)", digits),
                Arguments.of(Engine.MYSQL, "varchar(36)", capitals),
                Arguments.of(Engine.MYSQL, "binary(16)", bytes),
                Arguments.of(Engine.MARIADB, "uuid", text),
                Arguments.of(Engine.MARIADB, "char(36)", text),
                Arguments.of(Engine.MARIADB, "binary(16)", bytes),
                Arguments.of(Engine.MARIADB_WITH_MYSQL_DRIVER, "uuid", text),
                Arguments.of(Engine.H2, "uuid", text),
                Arguments.of(Engine.H2, "char(36)", digits),
                Arguments.of(Engine.H2, "binary(16)", bytes),
                Arguments.of(Engine.SQLITE, "char(32)", digits),
                Arguments.of(Engine.SQLITE, "uuid", text),
                Arguments.of(Engine.SQLITE, "blob", bytes));
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("keys")
    void aRowWithAKeyGetsItsLostNumberBackAndItsCloneIsHeld(
            Engine engine, String type, UnaryOperator<String> sql) throws Exception {
        String url =
                ENGINES.create(engine, "id int PRIMARY KEY, code varchar(20), document " + type);
        cluster(SEQUENCE);
        execute(
                url,
                "INSERT INTO invoice VALUES (1, NULL, %s), (2, NULL, %s)"
                        .formatted(sql.apply(FIRST), sql.apply(SECOND)));
        DocumentNumberer numberer = lab.start(lab.invoices(url).keyColumn("document"));
        awaitStates("settled|2");
        assertThat(rows(CLUSTER, "SELECT key FROM nextval.numbers ORDER BY key"))
                .containsExactly("row@key:" + FIRST, "row@key:" + SECOND);

        execute(
                url,
                "UPDATE invoice SET code = NULL, id = 7 WHERE id = 1",
                "INSERT INTO invoice VALUES (3, NULL, " + sql.apply(SECOND) + ")");
        assertThat(number(numberer, 7)).isEqualTo("INV-1");
        assertThatThrownBy(() -> number(numberer, 3))
                .hasMessageContaining("another row has that key");
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("keys")
    void theKeyCanBeTheId(Engine engine, String type, UnaryOperator<String> sql) throws Exception {
        String url =
                ENGINES.create(engine, "code varchar(20), document " + type + " NOT NULL UNIQUE");
        cluster(SEQUENCE);
        execute(url, "INSERT INTO invoice VALUES (NULL, " + sql.apply(FIRST) + ")");
        DocumentNumberer numberer =
                lab.start(
                        DocumentNumberer.of(lab.pool(url), "invoice", "document", "code")
                                .keyColumn("document")
                                .searchInterval(OFTEN));
        awaitStates("settled|1");

        execute(url, "UPDATE invoice SET code = NULL");
        awaitRows(url, "SELECT code FROM invoice", "INV-1");
        assertThat(number(numberer, UUID.fromString(FIRST))).isEqualTo("INV-1");
    }

    @Test
    void aKeyThatNoLookupWouldFindRefusesOnlyItsRow() throws Exception {
        String url =
                ENGINES.create(Engine.POSTGRESQL, "id int PRIMARY KEY, code text, document text");
        cluster(SEQUENCE);
        execute(
                url,
                "INSERT INTO invoice VALUES (1, NULL, '%s'), (2, NULL, '%s'), (3, NULL, '%s')"
                        .formatted(FIRST.replace('a', 'A'), FIRST.replaceFirst("-", ""), SECOND));
        DocumentNumberer numberer = lab.start(lab.invoices(url).keyColumn("document"));

        assertThat(number(numberer, 3)).isEqualTo("INV-1");
        assertThatThrownBy(() -> number(numberer, 1)).hasMessageContaining("its key is not a UUID");
        assertThatThrownBy(() -> number(numberer, 2)).hasMessageContaining("its key is not a UUID");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "POSTGRESQL; (shop || '/' || line)",
                "MARIADB; CONCAT(shop, '/', line)",
                "SQLITE; (shop || '/' || line)"
            })
    void anExpressionIsTheIdOfACompositeKey(Engine engine, String id) throws Exception {
        String url =
                ENGINES.create(
                        engine,
                        "shop int, line int, code varchar(20), nextval_key char(36), PRIMARY KEY (shop, line)");
        cluster(SEQUENCE);
        execute(
                url,
                "INSERT INTO invoice VALUES (1, 1, NULL, '%s'), (1, 2, NULL, '%s')"
                        .formatted(FIRST, SECOND));
        assertThat(
                        number(
                                lab.start(
                                        DocumentNumberer.of(lab.pool(url), "invoice", id, "code")),
                                "1/2"))
                .isEqualTo("INV-2");
    }

    @ParameterizedTest
    @EnumSource
    void rowsWithRandomIdsAreNumberedInTheOrderOfTheirCreation(Engine engine) throws Exception {
        String url =
                ENGINES.create(
                        engine, "id char(36) PRIMARY KEY, code varchar(20), created_at timestamp");
        cluster(SEQUENCE);
        execute(
                url,
                "INSERT INTO invoice VALUES ('%s', NULL, '2026-03-02 11:00:00'), ('%s', NULL, '2026-03-02 10:00:00')"
                        .formatted(FIRST, SECOND));
        lab.start(lab.invoices(url));

        awaitRows(url, "SELECT code FROM invoice ORDER BY created_at", "INV-1", "INV-2");
        assertThat(lab.loggedBesidesConstraint()).isEmpty();
    }

    @Test
    void randomIdsWithoutACreationTimeCauseAHint() throws Exception {
        String url = ENGINES.create(Engine.H2, "id uuid PRIMARY KEY, code varchar(20)");
        cluster(SEQUENCE);
        lab.start(lab.invoices(url));
        assertThat(lab.awaitLogged("may be random")).contains("order-by");
    }

    private static String ignoringCase(Engine engine) throws Exception {
        if (engine == Engine.POSTGRESQL) {
            POSTGRES.execute(
                    "CREATE COLLATION IF NOT EXISTS anycase (provider = icu, locale = '@colStrength=secondary', deterministic = false)");
        }
        String type =
                switch (engine) {
                    case POSTGRESQL -> "text COLLATE anycase";
                    case H2 -> "varchar_ignorecase(9)";
                    case SQLITE -> "text COLLATE NOCASE";
                    default -> "varchar(9)";
                };
        return ENGINES.create(
                engine, "id int PRIMARY KEY, shop " + type + ", code int, document char(36)");
    }

    @ParameterizedTest
    @EnumSource
    void spellingsThatTheDatabaseTakesForOneSeriesShareACounter(Engine engine) throws Exception {
        String url = ignoringCase(engine);
        cluster(BY_SERIES);
        execute(
                url,
                "INSERT INTO invoice (id, shop) VALUES (1, 'Acme'), (2, 'acme'), (3, 'other')");
        try (DocumentNumberer first = lab.start(lab.invoices(url).series("shop"))) {
            assertThat(first.await(2, LONG).orElseThrow().series()).isEqualTo("Acme");
            awaitStates("settled|3");
        }
        execute(url, "INSERT INTO invoice (id, shop) VALUES (-1, 'ACME')");
        lab.start(lab.invoices(url).series("shop"));

        awaitStates("settled|4");
        assertThat(rows(url, "SELECT shop, code FROM invoice ORDER BY id"))
                .startsWith("Acme|3")
                .containsExactlyInAnyOrder("Acme|3", "Acme|1", "Acme|2", "other|1");
        assertThat(lab.loggedBesidesConstraint()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aSpellingThatHasNumbersKeepsItsCounter(Engine engine) throws Exception {
        String url = ignoringCase(engine);
        cluster(
                BY_SERIES,
                "SELECT nextval('inv', series => 'acme')",
                "SELECT nextval('inv', series => 'acme')",
                "SELECT nextval('inv', series => 'Acme')");
        execute(
                url,
                "INSERT INTO invoice VALUES (1, 'acme', 1, NULL), (2, 'acme', 2, NULL), (3, 'Acme', 1, NULL), (4, 'Acme', NULL, '%s'), (5, 'acme', NULL, '%s')"
                        .formatted(FIRST, SECOND));
        lab.start(lab.invoices(url).series("shop").keyColumn("document"));

        awaitRows(
                url, "SELECT shop, code FROM invoice WHERE id > 3 ORDER BY id", "Acme|2", "acme|3");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "H2", "SQLITE"})
    void spellingsThatTheDatabaseTellsApartHaveTheirOwnCounters(Engine engine) throws Exception {
        String url = ENGINES.create(engine, "id int PRIMARY KEY, shop varchar(9), code int");
        cluster(BY_SERIES);
        execute(url, "INSERT INTO invoice (id, shop) VALUES (1, 'Acme'), (2, 'acme')");
        lab.start(lab.invoices(url).series("shop"));

        awaitRows(url, "SELECT shop, code FROM invoice ORDER BY id", "Acme|1", "acme|1");
    }
}
