package io.nextval.server.cli.importing;

import io.nextval.server.mysql.MySqlServers;

import org.junit.jupiter.api.Tag;

import java.nio.file.Path;

/** The cut-over from AUTO_INCREMENT on the MySQL server in {@code nextval.mysqld}. */
@Tag("nightly")
final class MySqlCapsIT extends AbstractMySqlCapsIT {
    @Override
    AutoCloseable startServer(Path in) throws Exception {
        return MySqlServers.mySql(in, port);
    }

    @Override
    String url(String database) {
        return MySqlServers.mySqlUrl(port, database, "root");
    }
}
