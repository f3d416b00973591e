package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.jdbc.NextvalDataSource;
import io.nextval.jdbc.NextvalDriver;
import io.nextval.numbering.ledger.UrlConnector;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/** The property {@code passwordFile}, and the rotation of a password with it. */
@Timeout(120)
class PasswordFileTest {
    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final ScriptedLogin login = new ScriptedLogin("old horse");

    @TempDir private Path folder;

    @BeforeEach
    void requireALogin() {
        cluster.create("orders", Long.MAX_VALUE);
        cluster.node(0).login(login);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Path file() {
        return folder.resolve("password");
    }

    private String url() {
        return cluster.url() + "?connectTimeout=20000&user=anna&passwordFile=" + file();
    }

    private long reconnectAndDraw(Connection connection) throws SQLException {
        cluster.node(0).dropConnections();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select nextval('orders')")) {
            assertThat(rows.next()).isTrue();
            return rows.getLong(1);
        }
    }

    @Test
    void theNumberingReadsTheFileAgainWhenItReconnects() throws Exception {
        Files.writeString(file(), "old horse\n");
        try (UrlConnector connector =
                new UrlConnector(new NextvalDriver(), url(), new Properties())) {
            connector.open().close();

            login.password("new horse");
            Files.writeString(file(), "new horse");

            try (Connection connection = connector.open()) {
                assertThat(reconnectAndDraw(connection)).isEqualTo(1);
            }
        }
    }

    @Test
    void theNumberingKeepsItsPasswordIfTheFileIsRemoved() throws Exception {
        Files.writeString(file(), "old horse\n");
        try (UrlConnector connector =
                new UrlConnector(new NextvalDriver(), url(), new Properties())) {
            connector.open().close();

            Files.delete(file());

            try (Connection connection = connector.open()) {
                assertThat(reconnectAndDraw(connection)).isEqualTo(1);
            }
        }
    }

    @Test
    @Tag("thorough")
    void aConnectionCanLogInAtEachStepOfARotation() throws Exception {
        Files.writeString(file(), "old horse\n");
        try (Connection connection = DriverManager.getConnection(url())) {
            Files.writeString(file(), "old horse\r\nnew horse\r\n");
            assertThat(reconnectAndDraw(connection)).isEqualTo(1);
            assertThat(login.rejected()).isZero();

            login.password("new horse");
            assertThat(reconnectAndDraw(connection)).isEqualTo(2);
            int rejected = login.rejected();
            for (int number = 3; number <= 7; number++) {
                assertThat(reconnectAndDraw(connection)).isEqualTo(number);
            }
            // A login in the background may have read the file before the new password was
            // accepted.
            assertThat(login.rejected())
                    .as("the accepted one is tried first")
                    .isBetween(rejected, rejected + 1);

            Files.writeString(file(), "new horse\n");
            assertThat(reconnectAndDraw(connection)).isEqualTo(8);
        }
    }

    @Test
    void failsIfTheServerRejectsBothPasswords() throws IOException {
        Files.writeString(file(), "one horse\nother horse\n");

        assertThatThrownBy(() -> DriverManager.getConnection(url()).close())
                .hasFieldOrPropertyWithValue("SQLState", "28P01");
        assertThat(login.rejected()).isEqualTo(2);
    }

    @Test
    void explainsAnUnusableFileWithoutShowingIt() throws IOException {
        assertRefused("does not exist");
        Files.writeString(file(), "\n");
        assertRefused("is empty");
        Files.writeString(file(), "a horse\nb horse\nc horse\n");
        assertRefused("has 3 lines");
        Files.writeString(file(), "horse".repeat(5_000));
        assertRefused("is larger than");
        Files.write(file(), new byte[] {(byte) 0xFF});
        assertRefused("is not UTF-8");
    }

    private void assertRefused(String reason) {
        assertThatThrownBy(() -> DriverManager.getConnection(url()).close())
                .hasFieldOrPropertyWithValue("SQLState", "08001")
                .hasMessageContaining("passwordFile " + file() + " " + reason)
                .hasMessageNotContaining("horse");
    }

    @Test
    void refusesAPasswordBesideTheFile() {
        assertThatThrownBy(() -> DriverManager.getConnection(url() + "&password=horse").close())
                .hasFieldOrPropertyWithValue("SQLState", "22023")
                .hasMessageContaining("password and passwordFile are both set");
    }

    @Test
    void aPasswordThatIsPassedToADataSourceReplacesTheFile() throws Exception {
        Files.writeString(file(), "old horse\n");
        NextvalDataSource source = new NextvalDataSource();
        source.setUrl(url());

        source.getConnection("anna", null).close();
        assertThatThrownBy(() -> source.getConnection("anna", "wrong").close())
                .hasFieldOrPropertyWithValue("SQLState", "28P01");
    }
}
