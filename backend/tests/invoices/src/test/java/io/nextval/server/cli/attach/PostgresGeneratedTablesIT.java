package io.nextval.server.cli.attach;

import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

@Tag("sized")
@SuppressWarnings("NullAway.Init")
final class PostgresGeneratedTablesIT extends AbstractGeneratedTablesIT {
    private SharedPostgres postgres;

    @Override
    AutoCloseable startServer(Path in) throws IOException {
        postgres = SharedPostgres.lease();
        return postgres;
    }

    @Override
    String createDatabase(String name) throws SQLException {
        Sql.execute(postgres.url("postgres", "postgres"), "CREATE DATABASE " + name);
        return postgres.url("postgres", name);
    }

    @Override
    boolean isPostgres() {
        return true;
    }

    @Override
    String catalog() {
        return """
                SELECT concat(relname, '.', attname) FROM pg_class c JOIN pg_attribute ON attrelid = c.oid WHERE c.oid >= 16384 AND relkind <> 't'
                UNION SELECT concat(pg_get_triggerdef(oid), tgenabled) FROM pg_trigger
                UNION SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE oid >= 16384
                UNION SELECT prosrc FROM pg_proc WHERE oid >= 16384 ORDER BY 1""";
    }

    @Override
    List<String> positions() {
        return List.of("SELECT sequencename, last_value FROM pg_sequences ORDER BY 1");
    }
}
