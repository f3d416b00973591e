package io.nextval.server.golden;

import io.nextval.testkit.SourceTree;

import java.io.IOException;
import java.nio.file.Files;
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
        return Files.readString(SourceTree.DOCS.resolve("reference/" + name + ".md"));
    }
}
