package io.nextval.routing.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.util.Properties;

/** Recognition and parsing of wrapping URLs. */
@Timeout(60)
class RoutingUrlTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "postgresql://db:5432/app?NV | postgresql://db:5432/app",
                "postgresql://a:1,b:2/app?ssl=true&NV&user=x |"
                        + " postgresql://a:1,b:2/app?ssl=true&user=x",
                "postgresql://db/app?NV&ssl=true | postgresql://db/app?ssl=true",
                "mariadb:loadbalance://a,b/app?NV | mariadb:loadbalance://a,b/app",
                "oracle:thin:@//db:1521/app?NV | oracle:thin:@//db:1521/app",
                "sqlserver://db;databaseName=app;NS;encrypt=true |"
                        + " sqlserver://db;databaseName=app;encrypt=true",
                "h2:mem:x;NS;MODE=Oracle | h2:mem:x;MODE=Oracle",
                "h2:mem:x;MODE=Oracle?NV | h2:mem:x;MODE=Oracle"
            })
    void givesTheDriverItsOwnUrl(String wrapped, String real) throws SQLException {
        String url =
                "jdbc:nextval:"
                        + wrapped.replace(
                                        "NV",
                                        "nextval.cluster=h1:7650,h2&nextval.sequences=orders,inv_*")
                                .replace(
                                        "NS",
                                        "nextval.cluster=h1:7650,h2;nextval.sequences=orders,inv_*");
        assertThat(RoutingUrl.isOurs(url)).isTrue();
        RoutingUrl parsed = RoutingUrl.parse(url, null);
        assertThat(parsed.realUrl()).isEqualTo("jdbc:" + real);
        assertThat(parsed.clusterUrl()).isEqualTo("jdbc:nextval://h1:7650,h2");
        assertThat(parsed.sequences()).isEqualTo("orders,inv_*");
    }

    @Test
    void separatesClusterPropertiesFromDatabaseProperties() throws SQLException {
        Properties info = new Properties();
        info.setProperty("user", "scott");
        info.setProperty("nextval.user", "app");
        info.setProperty("nextval.password", "of-the-properties");
        info.setProperty("nextval.sequences", "*");
        RoutingUrl parsed =
                RoutingUrl.parse(
                        "jdbc:nextval:h2:mem:x;nextval.cluster=mem:c;nextval.password=of%20the%26url",
                        info);
        assertThat(parsed.realProperties()).containsOnlyKeys("user");
        assertThat(parsed.clusterProperties())
                .containsOnly(
                        java.util.Map.entry("user", "app"),
                        java.util.Map.entry("password", "of the&url"));
        assertThat(parsed.clusterUrl()).isEqualTo("jdbc:nextval:mem:c");
        assertThat(parsed.schema()).isEqualTo("public");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:nextval://h",
                "jdbc:nextval:mem:x",
                "jdbc:nextval:embedded:/x",
                "jdbc:nextval:",
                "jdbc:postgresql://db/app"
            })
    void doesNotClaimOtherUrls(String url) {
        assertThat(RoutingUrl.isOurs(url)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "jdbc:nextval:x | jdbc:nextval: must be followed by",
                "jdbc:nextval:nextval://h?nextval.cluster=h | must not be a Nextval URL",
                "jdbc:nextval:jdbc:postgresql://u:secret@h/db | write jdbc:nextval:postgresql:…",
                "jdbc:nextval:h2:mem:x;nextval.sequences=* | nextval.cluster is missing",
                "jdbc:nextval:h2:mem:x;nextval.cluster=h | nextval.sequences is missing",
                "jdbc:nextval:h2:mem:x;nextval.cluster=h%;nextval.sequences=* | invalid percent-encoding"
            })
    void explainsAnInvalidUrl(String url, String reason) {
        assertThatThrownBy(() -> RoutingUrl.parse(url, null))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining(reason)
                .hasFieldOrPropertyWithValue("SQLState", "08001");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "localhost:7650/x | localhost:7650/x",
                "n1.db:7650,n2.db:7650?user=a&password=s3cret | n1.db:7650,n2.db:7650",
                "[::1]:7650/x | [::1]:7650/x",
                "app:7650@db:7650/x | ''",
                "localhost:7650/x&password=s3cret | ''",
                "localhost:s3cret@db | ''",
                "h2:mem:x | ''",
            })
    void suggestsMissingSlashesBeforeAHost(String rest, String meant) {
        String question = "; did you mean jdbc:nextval://";
        assertThatThrownBy(() -> RoutingUrl.parse("jdbc:nextval:" + rest, null))
                .isInstanceOf(SQLException.class)
                .hasMessageNotContaining("s3cret")
                .satisfies(
                        e ->
                                assertThat(String.valueOf(e.getMessage()).contains(question))
                                        .isEqualTo(!meant.isEmpty()))
                .hasMessageContaining(meant.isEmpty() ? "" : question + meant + ";");
    }

    @ParameterizedTest
    @CsvSource({
        "orders,orders,true",
        "orders,orders2,false",
        "inv_*,inv_1,true",
        "inv_*,inv,false",
        "*,anything,true",
        "a*b*c,a1b2c,true",
        "a*b*c,a1b2,false"
    })
    void aStarStandsForAnyCharacters(String pattern, String name, boolean matches) {
        assertThat(ListedNames.matches(pattern, name)).isEqualTo(matches);
    }
}
