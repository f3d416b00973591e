package io.nextval.numberer;

import static io.nextval.numberer.Lab.execute;

import io.nextval.integrations.Postgres;
import io.nextval.mariadb.MariaDb;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** JUnit extension: every database that the manual calls tested. MySQL starts on demand. */
final class Engines implements AfterAllCallback {
    private final Postgres postgres;
    private final MariaDb mariaDb;
    private @Nullable Path directory;
    private @Nullable MySql mySql;

    enum Engine {
        POSTGRESQL,
        MYSQL,
        MARIADB,
        /** That driver reports the version 5.5. */
        MARIADB_WITH_MYSQL_DRIVER,
        H2,
        SQLITE
    }

    Engines(Postgres postgres, MariaDb mariaDb) {
        this.postgres = postgres;
        this.mariaDb = mariaDb;
    }

    /**
     * Creates the table {@code invoice} anew, with a key if it has an id, and returns the
     * database's URL.
     */
    String create(Engine engine, String columns) throws Exception {
        String url = url(engine);
        execute(
                url,
                "DROP VIEW IF EXISTS shown",
                "DROP TABLE IF EXISTS invoice",
                "CREATE TABLE invoice ("
                        + (columns.startsWith("id ")
                                ? columns.replaceFirst("(, CHECK .*)?$", ", " + key(engine) + "$1")
                                : columns)
                        + ")");
        return url;
    }

    /** A key column that an INSERT without a column list may leave out. */
    static String key(Engine engine) {
        return switch (engine) {
            case POSTGRESQL -> Lab.KEY;
            case H2 -> "nextval_key uuid INVISIBLE DEFAULT random_uuid()";
            case MYSQL ->
                    "nextval_key char(32) AS (right(concat(repeat('0', 32), hex(id)), 32)) INVISIBLE";
            case SQLITE -> "nextval_key text AS (substr(hex(zeroblob(16)) || hex(id), -32))";
            default -> "nextval_key char(36) DEFAULT (uuid()) INVISIBLE";
        };
    }

    String url(Engine engine) throws Exception {
        return switch (engine) {
            case POSTGRESQL -> postgres.url();
            case MYSQL -> mySql().url("shop");
            case MARIADB -> mariaDb.url();
            case MARIADB_WITH_MYSQL_DRIVER -> mariaDb.mySqlUrl();
            case H2 -> "jdbc:h2:mem:" + directory().getFileName() + ";DB_CLOSE_DELAY=-1";
            case SQLITE -> "jdbc:sqlite:" + directory().resolve("shop.db");
        };
    }

    private MySql mySql() throws Exception {
        if (mySql == null) {
            mySql = new MySql(Files.createDirectories(directory().resolve("mysql")));
        }
        return mySql;
    }

    private Path directory() throws IOException {
        if (directory == null) {
            directory = Files.createTempDirectory("engines");
        }
        return directory;
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (mySql != null) {
            mySql.close();
        }
        if (directory != null) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
