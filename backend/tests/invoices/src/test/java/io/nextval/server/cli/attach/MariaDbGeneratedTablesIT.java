package io.nextval.server.cli.attach;

import io.nextval.server.mysql.MySqlServers;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@Tag("nightly")
final class MariaDbGeneratedTablesIT extends AbstractGeneratedTablesIT {
    private final int port = FreePorts.next();

    @Override
    AutoCloseable startServer(Path in) throws Exception {
        return MySqlServers.mariaDb(
                        port, "--log-bin=binlog", "--server-id=1", "--binlog-format=ROW")
                ::stop;
    }

    @Override
    String createDatabase(String name) throws SQLException {
        Sql.execute(MySqlServers.mariaDbUrl(port, "", "root"), "CREATE DATABASE " + name);
        return MySqlServers.mariaDbUrl(port, name, "root");
    }

    @Override
    boolean isPostgres() {
        return false;
    }

    @Override
    String catalog() {
        return """
                SELECT table_name, concat_ws(' ', column_name, column_default, extra) FROM information_schema.columns WHERE table_schema = DATABASE()
                UNION SELECT table_name, index_name FROM information_schema.statistics WHERE table_schema = DATABASE()
                UNION SELECT trigger_name, action_statement FROM information_schema.triggers WHERE trigger_schema = DATABASE() ORDER BY 1, 2""";
    }

    @Override
    List<String> positions() {
        return List.of(
                "SHOW MASTER STATUS",
                "SELECT table_name, auto_increment FROM information_schema.tables WHERE table_schema = DATABASE() ORDER BY 1");
    }
}
