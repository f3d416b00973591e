package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.jdbc.NextvalDataSource;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/** A list of schemas in {@code currentSchema}, as PostgreSQL's driver takes one. */
@Timeout(60)
class SearchPathIT {
    private static final String NODE = "jdbc:nextval:mem:search-path";

    @BeforeAll
    static void create() throws SQLException {
        try (Connection connection = DriverManager.getConnection(NODE);
                Statement statement = connection.createStatement()) {
            statement.execute(
                    """
                    CREATE SCHEMA depot; CREATE SCHEMA "My, Schema"; CREATE SCHEMA "Shop";
                    CREATE SEQUENCE depot.parcels START 100;
                    CREATE SEQUENCE "My, Schema".parcels START 200;
                    CREATE SEQUENCE "Shop".parcels START 300;
                    CREATE SEQUENCE pallets START 400;
                    """);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "depot,public          | depot      | 1 | depot, public",
                "Depot , PUBLIC        | depot      | 1 | depot, public",
                "$user,depot           | depot      | 1 | depot",
                "nowhere, depot,public | nowhere    | 1 | nowhere, depot, public",
                "`\"My, Schema\",depot`| My, Schema | 2 | `\"My, Schema\", depot`",
                "\"Shop\"              | Shop       | 3 | \"Shop\"",
                "Shop                  | Shop       | 3 | \"Shop\"",
            })
    void isSearchedInOrder(String list, String first, int hundreds, String shown)
            throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("currentSchema", list);
        NextvalDataSource source = new NextvalDataSource();
        source.setUrl(NODE);
        source.setCurrentSchema(list);
        String inUrl = list.replace("%", "%25").replace(" ", "%20").replace("\"", "%22");
        try (Connection ofUrl = DriverManager.getConnection(NODE + "?currentSchema=" + inUrl);
                Connection ofProperties = DriverManager.getConnection(NODE, properties);
                Connection ofBean = source.getConnection()) {
            for (Connection connection : new Connection[] {ofUrl, ofProperties, ofBean}) {
                assertThat(Long.parseLong(text(connection, "SELECT nextval('parcels')")) / 100)
                        .isEqualTo(hundreds);
                assertThat(connection.getSchema()).isEqualTo(first);
                assertThat(text(connection, "SHOW search_path")).isEqualTo(shown);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "depot   | SELECT nextval('pallets') | Search path: depot, from the connection's URL",
                "nowhere | SELECT * FROM pallets     | Search path: nowhere, from the connection's URL",
                "pubilc  | SELECT nextval('pallets') | did you mean public.pallets?",
            })
    void aWrongSchemaInTheUrlIsNamed(String schema, String sql, String advice) throws SQLException {
        try (Connection connection =
                DriverManager.getConnection(NODE + "?currentSchema=" + schema)) {
            SQLException failure =
                    catchThrowableOfType(SQLException.class, () -> text(connection, sql));

            assertThat(failure.getSQLState()).isEqualTo("42P01");
            assertThat(failure.getMessage()).contains(advice);
        }
    }

    @Test
    void aPreparedStatementUsesANewSequenceThatShadowsAnother() throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection(NODE + "?currentSchema=depot,public");
                Statement ddl = connection.createStatement();
                PreparedStatement next = connection.prepareStatement("SELECT nextval('pallets')")) {
            assertThat(number(next)).isEqualTo(400);
            ddl.execute("CREATE SEQUENCE pallets START 7");
            assertThat(number(next)).isEqualTo(7);
            ddl.execute("DROP SEQUENCE pallets");
            assertThat(number(next)).isEqualTo(401);
            next.addBatch();
            next.addBatch();
            assertThat(next.executeBatch()).hasSize(2);
            assertThat(number(next)).isEqualTo(404);
            SQLException failure =
                    catchThrowableOfType(
                            SQLException.class, () -> text(connection, "SELECT nextval('none')"));
            assertThat(failure.getSQLState()).isEqualTo("42P01");
            assertThat(failure.getMessage()).startsWith("relation \"none\" does not exist");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"a,,b", "a,", "\"a", "a b,c"})
    void refusesAMalformedList(String list) {
        Properties properties = new Properties();
        properties.setProperty("currentSchema", list);
        SQLException failure =
                catchThrowableOfType(
                        SQLException.class, () -> DriverManager.getConnection(NODE, properties));
        assertThat(failure.getSQLState()).isEqualTo("22023");
        assertThat(failure.getMessage()).contains("currentSchema", "comma-separated");
    }

    private static long number(PreparedStatement next) throws SQLException {
        try (ResultSet row = next.executeQuery()) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }

    private static String text(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }
}
