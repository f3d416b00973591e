package io.nextval.server.cli.options;

import io.nextval.server.cli.connect.Passwords;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.cli.terminal.Streams;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A picocli mixin with the user, the password and the driver of the application's database. */
public final class DatabaseLoginOptions {
    @Option(
            names = "--database-user",
            paramLabel = "NAME",
            description = "User to connect to the application's database as.")
    private @Nullable String user;

    @Option(
            names = "--database-password-file",
            paramLabel = "FILE",
            description =
                    "Read that user's password from the first line of FILE. Default:"
                            + " NEXTVAL_FROM_PASSWORD.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--driver-jar",
            split = ",",
            paramLabel = "JAR",
            description =
                    "JDBC driver of the application's database, and its dependencies. The"
                            + " PostgreSQL driver is included.")
    private List<Path> driverJars = new ArrayList<>();

    /** Returns the login. A table file's own user and password file replace these options. */
    public TableSettings.Login login(Streams streams, Map<String, String> environment) {
        return (url, ownUser, ownPasswordFile) -> {
            Path file = ownPasswordFile != null ? ownPasswordFile : passwordFile;
            return new SourceDatabase(
                    url,
                    ownUser != null ? ownUser : user,
                    Passwords.get(false, "", file, "NEXTVAL_FROM_PASSWORD", streams, environment),
                    file,
                    driverJars);
        };
    }
}
