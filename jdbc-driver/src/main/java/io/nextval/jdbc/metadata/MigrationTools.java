package io.nextval.jdbc.metadata;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Map;

/**
 * Directs users of Flyway and Liquibase to the wrapping driver, because a cluster has no table for
 * their history. Both tools first ask for the product name, and their own error for an unknown
 * product is unhelpful.
 */
final class MigrationTools {
    /** The classes by which they ask; not those that run a migration, which may use a cluster. */
    private static final Map<String, String> ASKING =
            Map.of(
                    "org.flywaydb.core.internal.jdbc.JdbcUtils",
                    "Flyway",
                    "liquibase.database.jvm.JdbcConnection",
                    "Liquibase");

    /** Between them and the driver there is a pool at most, and what wraps it. */
    private static final int FRAMES_MAX = 10;

    private MigrationTools() {}

    static void leadOn() throws SQLException {
        String tool =
                StackWalker.getInstance()
                        .walk(
                                frames ->
                                        frames.limit(FRAMES_MAX)
                                                .map(StackWalker.StackFrame::getClassName)
                                                .filter(ASKING::containsKey)
                                                .findFirst()
                                                .map(ASKING::get)
                                                .orElse(""));
        if (!tool.isEmpty()) {
            throw new SQLFeatureNotSupportedException(
                    tool
                            + " cannot work on a Nextval cluster, which has no tables; connect"
                            + " it to the application's database, either directly or with a"
                            + " wrapping URL such as"
                            + " jdbc:nextval:postgresql://HOST/DATABASE"
                            + "?nextval.cluster=HOST&nextval.sequences=NAMES",
                    "0AX00");
        }
    }
}
