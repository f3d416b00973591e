package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.postgres.SharedPostgres;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.postgresql.PGConnection;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Importing a script either fails, or matches the import of a PostgreSQL database that has run it.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("nightly")
final class PostgresScriptsIT {
    private final SharedPostgres server;

    PostgresScriptsIT() throws IOException {
        server = SharedPostgres.lease();
    }

    @AfterAll
    void stop() throws IOException {
        server.close();
    }

    @Test
    void aFileNeverGivesLessThanTheDatabase() throws IOException, SQLException {
        ScriptComparison comparison = new Comparison();
        for (ScriptCase script : ScriptCase.all()) {
            if (script.loadsInto().equals("PostgreSQL")) {
                assertThat(comparison.fixed(script.text()))
                        .as(script.name())
                        .isEqualTo(script.expected());
            }
        }
        comparison.generated("postgresql-statements.txt");
        comparison.assertNeverLess();
    }

    @Test
    void aDumpWithAllIdentifiersQuotedGivesTheSameAsTheDatabase() throws IOException, SQLException {
        String psql = System.getProperty("nextval.psql", "");
        assumeFalse(
                psql.isEmpty(),
                "-Dnextval.psql must name a psql with pg_dump 17 or later beside it");
        ScriptComparison comparison =
                new Comparison() {
                    @Override
                    String file(String script) throws IOException {
                        return quotedDump(Path.of(psql).resolveSibling("pg_dump"));
                    }
                };
        for (ScriptCase script : ScriptCase.all()) {
            if (script.loadsInto().equals("PostgreSQL")) {
                comparison.fixed(script.text());
            }
        }
        comparison.generated("postgresql-statements.txt", 20);
        comparison.assertAlwaysTheSame();
    }

    private String quotedDump(Path program) throws IOException {
        String url = "postgresql://postgres@127.0.0.1:" + server.port() + "/postgres";
        Process dump =
                new ProcessBuilder(program.toString(), "--quote-all-identifiers", url)
                        .redirectErrorStream(true)
                        .start();
        try (InputStream out = dump.getInputStream()) {
            String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(dump.onExit().join().exitValue()).as(text).isZero();
            return text;
        }
    }

    private class Comparison extends ScriptComparison {
        Comparison() {
            super(Dialect.POSTGRESQL, "public", "other");
        }

        @Override
        Connection connect() throws SQLException {
            return server.connect();
        }

        @Override
        void reset(Connection database) throws SQLException {
            Sql.run(
                    database,
                    "DROP SCHEMA IF EXISTS public, other, billing CASCADE; CREATE SCHEMA public; CREATE SCHEMA other");
        }

        @Override
        void execute(Connection database, String statement) throws SQLException, IOException {
            if (statement.startsWith("COPY")) {
                String[] parts = statement.split(";\n", 2);
                database.unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyIn(parts[0], new StringReader(parts[1].replace("\\.", "")));
            } else {
                super.execute(database, statement);
            }
        }
    }
}
