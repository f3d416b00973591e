package io.nextval.server.cli;

import io.nextval.server.cli.connect.Passwords;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/** The arguments of a command that connects to a cluster as a superuser. */
final class SuperuserOptions {
    @Parameters(
            arity = "0..1",
            paramLabel = "URL",
            description =
                    "jdbc:nextval://HOST:PORT,…, or HOST:PORT alone. Default: NEXTVAL_URL, else "
                            + Target.DEFAULT_URL
                            + ".")
    private @Nullable String url;

    @Option(
            names = {"-U", "--user"},
            paramLabel = "NAME",
            description = "The user to connect as; it must be a superuser.")
    private @Nullable String user;

    @Option(
            names = {"-W", "--password"},
            converter = PasswordPromptOption.class,
            description =
                    "Ask for the password. Without it, that of the file, or NEXTVAL_PASSWORD if it"
                            + " is set.")
    private boolean askForPassword;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File whose first line is the password.")
    private @Nullable Path passwordFile;

    /**
     * @throws StartupException with exit code 4 if that fails
     */
    Connection connect(Streams streams, Map<String, String> environment) {
        String password =
                Passwords.get(
                        askForPassword,
                        "Password: ",
                        passwordFile,
                        SqlCommand.PASSWORD_VARIABLE,
                        streams,
                        environment);
        Target target =
                Target.of(
                        url == null ? environment.get(SqlCommand.URL_VARIABLE) : url,
                        user,
                        password);
        try {
            return target.connect();
        } catch (SQLException e) {
            throw SqlCommand.refused(target, e);
        }
    }
}
