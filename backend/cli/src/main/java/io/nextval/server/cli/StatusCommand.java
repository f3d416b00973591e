package io.nextval.server.cli;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.status.ClusterStatus;
import io.nextval.server.cli.status.LiveScreen;
import io.nextval.server.cli.status.StatusJson;
import io.nextval.server.cli.status.StatusPoller;
import io.nextval.server.cli.status.StatusText;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/** {@code nextval status}: how a cluster is, once or again and again. */
@Command(
        name = "status",
        description = {
            "Print the nodes of a cluster, its groups, what they do, and what is not well.",
            "The exit code is 0 if all is well, else 1."
        })
final class StatusCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private final Streams streams;
    private final Map<String, String> environment;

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
            description = "The user to connect as; the password comes from NEXTVAL_PASSWORD.")
    private @Nullable String user;

    @Option(
            names = {"-w", "--watch"},
            paramLabel = "SECONDS",
            arity = "0..1",
            fallbackValue = "2",
            preprocessor = OptionalSeconds.class,
            converter = WatchSeconds.class,
            description = "Go on until q or Ctrl-C, with a look every 2 seconds if not said.")
    private @Nullable Duration pause;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "text, or json: an object in a line for each look. Default: text.")
    private Format format = Format.TEXT;

    /** How it is printed. */
    enum Format {
        TEXT,
        JSON;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    StatusCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String given = url == null ? environment.get(SqlCommand.URL_VARIABLE) : url;
        String target = Target.of(given, user, null).url();
        try (StatusPoller look = new StatusPoller(target, user, environment)) {
            Duration between = pause;
            if (between == null) {
                return exitCode(
                        print(format == Format.JSON ? look.orSilence(true) : look.now(true)));
            }
            look.now(false); // with a wrong address or password there is nothing to watch
            boolean dumb = environment.getOrDefault("TERM", "dumb").equals("dumb");
            return format == Format.JSON || !streams.interactive() || dumb
                    ? printOn(look, between)
                    : exitCode(show(look, between));
        }
    }

    private ClusterStatus print(ClusterStatus status) {
        if (format == Format.JSON) {
            streams.out().println(StatusJson.of(status, Instant.now()));
        } else {
            StatusText.of(status).forEach(streams.out()::println);
        }
        return status;
    }

    /** One look after the other, until nobody reads them any more. */
    private int printOn(StatusPoller look, Duration between) throws InterruptedException {
        while (true) {
            ClusterStatus status = look.orSilence(false);
            if (format == Format.TEXT) {
                streams.out().println(TIME.format(LocalDateTime.now(ZoneId.systemDefault())));
            }
            int exitCode = exitCode(print(status));
            if (format == Format.TEXT) {
                streams.out().println();
            }
            if (streams.out().checkError()) {
                return exitCode;
            }
            Thread.sleep(between.toMillis());
        }
    }

    private @Nullable ClusterStatus show(StatusPoller look, Duration between)
            throws IOException, InterruptedException {
        boolean colours = environment.getOrDefault("NO_COLOR", "").isEmpty();
        try (LiveScreen screen = LiveScreen.open(colours)) {
            return screen.show(() -> look.orSilence(false), between.toMillis());
        }
    }

    private static int exitCode(@Nullable ClusterStatus status) {
        return status != null && status.well() ? 0 : StartupException.EXIT_FAILURE;
    }
}
