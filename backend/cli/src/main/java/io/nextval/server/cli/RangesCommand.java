package io.nextval.server.cli;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.DatabaseLoginOptions;
import io.nextval.server.cli.options.IdFileOption;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.ranges.RangeService;
import io.nextval.server.cli.ranges.SingleRun;
import io.nextval.server.cli.ranges.Sizes;
import io.nextval.server.cli.service.Shutdown;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code nextval ranges}: global ids for the sequences of PostgreSQL databases. */
@Command(
        name = RangesCommand.NAME,
        sortOptions = false,
        description = {
            "Give the sequences of PostgreSQL databases ranges of global ids.",
            "Without --apply, it only reads, and shows each sequence, its range and what would"
                    + " change. See docs/develop/ranges.md."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Every sequence has a range of its own, or --apply could give it one. With --watch, a signal has stopped the command.",
            "1:A sequence or a database needs attention, or ids may have been repeated.",
            "2:An option or an id file is wrong.",
            "4:Cannot connect to the cluster, or cannot listen on --http. With --watch, the command waits for an outage to end."
        })
final class RangesCommand implements Callable<Integer> {
    static final String NAME = "ranges";

    private static final Pattern REQUEST = Pattern.compile("(.+)=(\\d{1,18})");
    private static final double DELAY_SECONDS_MIN = 0.01;
    private static final double DELAY_SECONDS_MAX = 30;
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private IdFileOption idFiles = new IdFileOption();

    @Option(names = "--apply", description = "Give and move ranges, once.")
    private boolean applies;

    @Option(
            names = "--reserve",
            paramLabel = "SEQUENCE=IDS",
            description =
                    "Leave each database at least this many ids of the sequence, as before a bulk"
                            + " load. Can be repeated.")
    private List<String> reserves = new ArrayList<>();

    @Option(
            names = "--max-delay",
            paramLabel = "SECONDS",
            description =
                    "Longest time for which a move may delay inserts, up to 30. Default: 1.8, or half"
                            + " of a shorter lock_timeout or statement_timeout of the database or a role.")
    private @Nullable Double maxDelay;

    @Option(names = "--watch", description = "With --apply, continue until a signal arrives.")
    private boolean watches;

    @Option(
            names = "--interval",
            paramLabel = "SECONDS",
            description = "With --watch, the time between two rounds. Default: 10.")
    private @Nullable Double interval;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description =
                    "With --watch, serve /health/live, /health/ready and /metrics on this address,"
                            + " without a login.")
    private @Nullable String http;

    @Mixin private PasswordOptions passwords = new PasswordOptions();
    @Mixin private DatabaseLoginOptions login = new DatabaseLoginOptions();

    private final Streams streams;
    private final Map<String, String> environment;

    RangesCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, SQLException {
        if (!idFiles.isGiven()) {
            throw StartupException.usage(
                    "list the databases with --id-file FILE; see docs/develop/ranges.md");
        } else if (watches && (!applies || !reserves.isEmpty())) {
            throw StartupException.usage(
                    "--watch requires --apply, and cannot be combined with --reserve");
        } else if (!watches && (interval != null || http != null)) {
            throw StartupException.usage("--interval and --http apply only to --watch");
        }
        Target target =
                connection.target(passwords.get("Password: ", streams, environment), environment);
        return watches ? watch(passwords.following(target)) : runOnce(target);
    }

    private int watch(Target target) {
        Shutdown shutdown = new Shutdown();
        List.of("TERM", "INT").forEach(name -> Signals.register(name, shutdown::begin));
        new RangeService(
                        this::sections,
                        () -> ConnectionOptions.connect(target),
                        delayMax(),
                        shutdown)
                .run(
                        interval == null ? INTERVAL : NumberCommand.seconds(interval, "--interval"),
                        http == null ? null : NumberCommand.address(http));
        return StartupException.EXIT_OK;
    }

    private int runOnce(Target target) throws SQLException {
        Map<QualifiedName, Long> requests = requests();
        SingleRun run = new SingleRun(sections(), delayMax(), streams);
        Connection cluster;
        try {
            cluster = ConnectionOptions.connect(target);
        } catch (StartupException e) {
            if (e.exitCode() == StartupException.EXIT_ADDRESS) {
                // The report of repeated ids and the repair of bounds need no cluster.
                run.run(null, requests, applies);
            }
            throw e;
        }
        try (cluster) {
            return run.run(cluster, requests, applies)
                    ? StartupException.EXIT_OK
                    : StartupException.EXIT_FAILURE;
        }
    }

    private @Nullable Duration delayMax() {
        if (maxDelay != null && !(maxDelay >= DELAY_SECONDS_MIN && maxDelay <= DELAY_SECONDS_MAX)) {
            throw StartupException.usage(
                    "bad value " + maxDelay + " for --max-delay; allowed: 0.01 to 30 seconds");
        }
        return maxDelay == null ? null : NumberCommand.seconds(maxDelay, "--max-delay");
    }

    private List<IdSection> sections() {
        List<IdSection> sections = idFiles.sections(login.login(streams, environment));
        for (IdSection section : sections) {
            if (!section.source().url().startsWith("jdbc:postgresql:")) {
                throw section.line()
                        .refusal(
                                "ranges require PostgreSQL; move this database to another id file");
            }
        }
        return sections;
    }

    private Map<QualifiedName, Long> requests() {
        Map<QualifiedName, Long> requests = new HashMap<>();
        for (String reserve : reserves) {
            Matcher parts = REQUEST.matcher(reserve);
            long ids = parts.matches() ? Long.parseLong(parts.group(2)) : 0;
            if (ids < 1 || ids > Sizes.REQUEST_MAX) {
                throw StartupException.usage(
                        "bad value %s for --reserve; write SEQUENCE=IDS, with 1 to %s ids"
                                .formatted(reserve, Sizes.REQUEST_MAX));
            }
            QualifiedName name =
                    TableSettings.sequence(
                            parts.group(1),
                            "public",
                            remedy -> StartupException.usage("bad value for --reserve: " + remedy));
            requests.merge(name, ids, Math::max);
        }
        return requests;
    }
}
