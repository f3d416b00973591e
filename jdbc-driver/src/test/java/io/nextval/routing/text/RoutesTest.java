package io.nextval.routing.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.routing.url.ListedNames;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Locale;

/** Compares the route of each statement with the vendor's golden file. */
@Timeout(60)
class RoutesTest {
    @ParameterizedTest
    @EnumSource(value = Vendor.class, mode = EnumSource.Mode.EXCLUDE, names = "NEXTVAL")
    void everyStatementOfTheGoldenFileGoesWhereTheFileSays(Vendor vendor)
            throws IOException, SQLException {
        String file = vendor.name().toLowerCase(Locale.ROOT) + ".golden";
        String golden = read(file);
        ListedNames listed =
                ListedNames.parse("orders, invoice_*, shop.*, \"Mixed\", 4711_*", "public");
        Router router = new Router(vendor, vendor, listed);
        StringBuilder told = new StringBuilder();
        for (String line : golden.lines().toList()) {
            if (!line.startsWith("    ")) {
                boolean sql = !line.isEmpty() && !line.startsWith("#");
                told.append(sql ? said(router, line) : line).append('\n');
            }
        }
        String found = told.toString();
        if (Boolean.getBoolean("golden.print")) {
            System.out.println("==== " + file + "\n" + found);
        }
        assertThat(found).isEqualTo(golden);
    }

    @Test
    void behindAnotherWrapperANameInBracketsMeansThePlainName() throws SQLException {
        assertThat(wrapped(Vendor.SQLSERVER, "SELECT NEXT VALUE FOR [Orders]"))
                .isEqualTo(wrapped(Vendor.SQLSERVER, "SELECT NEXT VALUE FOR Orders"))
                .startsWith("cluster: ");
    }

    @Test
    void behindAnotherWrapperTheDatabaseListsItsOwnSequences() throws SQLException {
        String tables =
                "SELECT table_name FROM information_schema.tables WHERE table_type='SEQUENCE'";
        assertThat(wrapped(Vendor.MARIADB, tables)).isEqualTo("database");
        assertThat(wrapped(Vendor.ORACLE, "SELECT * FROM all_sequences")).isEqualTo("database");
    }

    private static String wrapped(Vendor vendor, String sql) throws SQLException {
        Router router = new Router(vendor, Vendor.OTHER, ListedNames.parse("orders", "public"));
        return outcome(router.route(sql, new ParcelsOnly()));
    }

    private static String said(Router router, String sql) throws SQLException {
        return sql + "\n    " + outcome(router.route(sql, new ParcelsOnly()));
    }

    private static String outcome(Route route) {
        if (route instanceof Route.Local local) {
            return "database"
                    + (local.draws() ? ", which draws" : "")
                    + (local.nameParameters().isEmpty()
                            ? ""
                            : ", names in parameters " + local.nameParameters());
        }
        if (route instanceof Route.ToCluster to) {
            return "cluster: " + to.sql();
        }
        if (route instanceof Route.LastDrawn) {
            return "where this connection drew last";
        }
        if (route instanceof Route.SetFromQuery set) {
            return "cluster: setval of " + set.sequence() + " from database: " + set.query();
        }
        if (route instanceof Route.Merged merged) {
            return "both: " + merged.localSql() + " | " + merged.clusterSql();
        }
        if (route instanceof Route.Refused refused) {
            return "0AX00: " + refused.reason();
        }
        NumberedText text = ((Route.WithNumbers) route).text();
        long slots = text.numbers().stream().mapToInt(NumberedText.Place::slot).distinct().count();
        return "database, "
                + slots
                + (slots == 1 ? " number" : " numbers")
                + (text.oneRow() ? " for one row" : "")
                + (text.beside().isEmpty() ? "" : " if of one row: " + text.beside())
                + ", parameters "
                + text.userPositions()
                + ": "
                + text.prepared();
    }

    private static String read(String name) throws IOException {
        try (InputStream file = RoutesTest.class.getResourceAsStream(name)) {
            assertThat(file).as(name).isNotNull();
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
