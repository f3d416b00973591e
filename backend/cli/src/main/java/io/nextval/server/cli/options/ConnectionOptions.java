package io.nextval.server.cli.options;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/** A picocli mixin with the URL of the cluster and the user name. */
public final class ConnectionOptions {
    public static final String URL_VARIABLE = "NEXTVAL_URL";
    static final String PASSWORD_VARIABLE = "NEXTVAL_PASSWORD";

    /** The help text for a URL argument, after its first words. */
    public static final String URL_HELP =
            "jdbc:nextval://HOST:PORT[,HOST:PORT...][/SCHEMA], or HOST:PORT."
                    + " Default: NEXTVAL_URL if set, otherwise "
                    + Target.DEFAULT_URL
                    + ".";

    /** The entry of {@code exitCodeList} for {@link #connectionFailure}. */
    public static final String EXIT_HELP =
            "4:Cannot connect: no node is reachable, or authentication failed.";

    @Parameters(
            arity = "0..1",
            paramLabel = "URL",
            description = "Cluster to connect to: " + URL_HELP)
    private @Nullable String url;

    @Option(
            names = {"-U", "--user"},
            paramLabel = "NAME",
            description = "User to connect as, in place of the URL's.")
    private @Nullable String user;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** Returns the target, with the name of the command as its application name. */
    public Target target(@Nullable String password, Map<String, String> environment) {
        return Target.of(url == null ? environment.get(URL_VARIABLE) : url, user, password)
                .named(command == null ? "" : command.qualifiedName());
    }

    /**
     * Opens a connection to the cluster.
     *
     * @throws StartupException if the URL is invalid or the connection fails
     */
    public Connection connect(@Nullable String password, Map<String, String> environment) {
        return connect(target(password, environment));
    }

    /** As the other method, for a target that is already known. */
    public static Connection connect(Target target) {
        try {
            return target.connect();
        } catch (SQLException e) {
            throw connectionFailure(target, e);
        }
    }

    /** Maps a failed connection attempt to exit code 2 for an invalid URL, otherwise to 4. */
    public static StartupException connectionFailure(Target target, SQLException e) {
        for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof StartupException startup) {
                return startup;
            }
        }
        String state = String.valueOf(e.getSQLState());
        String message = String.valueOf(e.getMessage());
        if (state.startsWith("22") || message.startsWith("bad URL")) {
            return new StartupException(StartupException.EXIT_USAGE, message, e);
        }
        return new StartupException(
                StartupException.EXIT_ADDRESS,
                "cannot connect to "
                        + target.shownUrl()
                        + ": "
                        + message
                        + " ("
                        + state
                        + ")"
                        + target.credentialsHint(state),
                e);
    }
}
