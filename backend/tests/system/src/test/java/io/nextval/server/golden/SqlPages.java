package io.nextval.server.golden;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The pages of the SQL reference that have examples. */
public final class SqlPages {

    /** The file names in docs/reference, without their extension. */
    public static final List<String> NAMES =
            List.of(
                    "sql",
                    "functions",
                    "expressions",
                    "queries",
                    "account-views",
                    "dates",
                    "sql-admin",
                    "sql-compatibility");

    private SqlPages() {}

    public static String read(String name) throws IOException {
        return Files.readString(
                Path.of(System.getProperty("basedir", "."), "../docs/reference", name + ".md"));
    }
}
