package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.script.Dialect;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.PGConnection;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;

/** The import of a script gives what the import of a PostgreSQL gives that has run it, or fails. */
@Timeout(300)
@Tag("thorough")
final class PostgresScriptsIT {
    @Test
    void aFileNeverGivesLessThanTheDatabase() throws IOException, SQLException {
        try (EmbeddedPostgres server = EmbeddedPostgres.start()) {
            ScriptComparison comparison =
                    new ScriptComparison(Dialect.POSTGRESQL, "public", "other") {
                        @Override
                        Connection connect() throws SQLException {
                            return server.getPostgresDatabase().getConnection();
                        }

                        @Override
                        void reset(Connection database) throws SQLException {
                            Sql.run(
                                    database,
                                    "DROP SCHEMA IF EXISTS public, other, billing CASCADE; CREATE SCHEMA public; CREATE SCHEMA other");
                        }

                        @Override
                        void execute(Connection database, String statement)
                                throws SQLException, IOException {
                            if (statement.startsWith("COPY")) {
                                String[] parts = statement.split(";\n", 2);
                                database.unwrap(PGConnection.class)
                                        .getCopyAPI()
                                        .copyIn(
                                                parts[0],
                                                new StringReader(parts[1].replace("\\.", "")));
                            } else {
                                super.execute(database, statement);
                            }
                        }
                    };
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
    }
}
