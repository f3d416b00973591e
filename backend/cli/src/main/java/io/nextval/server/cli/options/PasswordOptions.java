package io.nextval.server.cli.options;

import io.nextval.server.cli.connect.Passwords;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.terminal.Streams;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.Map;

/** A picocli mixin with the options that supply the password of the cluster's user. */
public final class PasswordOptions {
    @Option(
            names = {"-W", "--password"},
            converter = PasswordPromptOption.class,
            description =
                    "Prompt for the password of --user. By default the password comes from"
                            + " --password-file, then from NEXTVAL_PASSWORD.")
    private boolean ask;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password of --user from the first line of FILE.")
    private @Nullable Path file;

    /** Returns the password, or null if none was given. */
    public @Nullable String get(String prompt, Streams streams, Map<String, String> environment) {
        return Passwords.get(
                ask, prompt, file, ConnectionOptions.PASSWORD_VARIABLE, streams, environment);
    }

    /** For a command that runs long: lets the target follow the changes of the password file. */
    public Target following(Target target) {
        return ask || file == null ? target : target.rereading(file);
    }
}
