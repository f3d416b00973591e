package io.nextval.server.cli.importing;

import io.nextval.server.mysql.MySqlServers;

import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.nio.file.Path;

/** The cut-over from AUTO_INCREMENT on MariaDB. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
final class MariaDbCapsIT extends AbstractMySqlCapsIT {
    @Override
    AutoCloseable startServer(Path in) throws Exception {
        return MySqlServers.mariaDb(port)::stop;
    }

    @Override
    String url(String database) {
        return MySqlServers.mariaDbUrl(port, database, "root");
    }
}
