package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * Vendors whose servers are not available to tests. The URL must select the vendor's driver, which
 * must receive only its own properties and connect to the given address.
 */
@Timeout(60)
final class VendorDriversIT {
    private static final String CLUSTER = "nextval.cluster=mem:VendorDriversIT";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "oracle:thin:@//HOST/app?oracle.net.CONNECT_TIMEOUT=9000&CLUSTER"
                        + "&nextval.sequences=orders | ORA-12541",
                "oracle:thin:@//HOST/app?CLUSTER&nextval.sequences=orders | ORA-12541",
                "sqlserver://HOST;databaseName=app;connectRetryCount=0;loginTimeout=9;CLUSTER"
                        + ";nextval.sequences=orders | The TCP/IP connection to the host"
            })
    void theVendorsDriverReportsTheRefusedConnection(String url, String message)
            throws IOException {
        try (Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String port = Integer.toString(silent.getLocalPort());
            String whole =
                    "jdbc:nextval:"
                            + url.replace("HOST", "127.0.0.1:" + port).replace("CLUSTER", CLUSTER);
            assertThatExceptionOfType(SQLException.class)
                    .isThrownBy(() -> DriverManager.getConnection(whole, "app", "secret"))
                    .withMessageContaining(message)
                    .withMessageContaining(port)
                    .withMessageNotContaining("nextval")
                    .satisfies(e -> assertThat(e.getSQLState()).isNotEqualTo("08001"));
        }
    }
}
