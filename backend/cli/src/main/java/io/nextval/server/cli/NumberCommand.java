package io.nextval.server.cli;

import io.nextval.numbering.ledger.UrlConnector;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.number.Jobs;
import io.nextval.server.cli.number.LostEvents;
import io.nextval.server.cli.number.NumberService;
import io.nextval.server.cli.number.Release;
import io.nextval.server.cli.number.Resources;
import io.nextval.server.cli.number.Span;
import io.nextval.server.cli.options.ColumnOptions;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.DatabaseLoginOptions;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.options.TableOptions;
import io.nextval.server.cli.service.Shutdown;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.threads.DaemonThreads;

import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** {@code nextval number}: the driver's numbering after the commit, as a process of its own. */
@Command(
        name = NumberCommand.NAME,
        sortOptions = false,
        description = {
            "Give the committed rows of a table gap-free numbers.",
            "It runs beside an application in any language until it is stopped, and any number of"
                    + " copies can run at once. Describe each table with --table-file, or one with"
                    + " --table. See docs/develop/gap-free.md."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:A signal has stopped the command, or it has found nothing that needs attention.",
            "1:Rows or numbers need attention, or a row cannot be released.",
            "2:An option, a table, a sequence or a privilege is wrong.",
            "3:The command has run out of memory.",
            "4:Cannot connect to the cluster or a database, or cannot listen on --http. A command that"
                    + " runs until it is stopped waits for an outage to end."
        })
final class NumberCommand implements Callable<Integer> {
    static final String NAME = "number";

    private static final double SECONDS_MIN = 0.01;
    private static final double SECONDS_MAX = 86_400;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private PasswordOptions passwords = new PasswordOptions();
    @Mixin private TableOptions tables = new TableOptions();
    @Mixin private ColumnOptions columns = new ColumnOptions();

    @Mixin private DatabaseLoginOptions login = new DatabaseLoginOptions();

    @Option(
            names = "--interval",
            paramLabel = "SECONDS",
            description =
                    "Time between two searches of a table without new rows. Default: 1, or 10 for a"
                            + " PostgreSQL table whose trigger reports its commits.")
    private @Nullable Double interval;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description =
                    "Serve /health/live, /health/ready and /metrics on this address, without a login.")
    private @Nullable String http;

    @Option(names = "--once", description = "Number the rows that are due now, and exit.")
    private boolean once;

    @Option(
            names = "--dry-run",
            description =
                    "Show how many rows are due, and the first and last number that each counter would give."
                            + " With --void-lost, show what it would void.")
    private boolean dryRun;

    @Option(names = "--held", description = "List the rows that are held, and change nothing.")
    private boolean held;

    @Option(
            names = "--release",
            paramLabel = "ID",
            description =
                    "Release the held row with this id. It requires --as. Repeat it for each row.")
    private List<String> released = new ArrayList<>();

    @Option(
            names = "--as",
            paramLabel = "same|new",
            description =
                    "With same, the released row is the document that had the number, and gets it"
                            + " back. With new, it is another document, and gets a new number.")
    private Release.@Nullable Decision decision;

    @Option(
            names = "--void-lost",
            description =
                    "Void the open numbers of an event log whose rows no table has, as after a"
                            + " failover of a database. Describe all tables of the sequence.")
    private boolean voidsLost;

    @Option(
            names = "--lost",
            paramLabel = "FIRST-LAST",
            description =
                    "With --void-lost, confirm that the missing events with these settled numbers"
                            + " are lost, and not in a table that you have left out. You can repeat it.")
    private List<String> lost = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "With --once, --dry-run, --held or --release, give up on a table after this time"
                            + " without progress. Default: 30.")
    private @Nullable Double timeout;

    private final Streams streams;
    private final Map<String, String> environment;

    NumberCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, SQLException, InterruptedException {
        boolean isJob = checkMode();
        Duration pause = interval == null ? null : seconds(interval, "--interval");
        Duration patience = timeout == null ? TIMEOUT : seconds(timeout, "--timeout");
        List<Span> spans = lost.stream().map(NumberCommand::span).toList();
        HostPort address = http == null ? null : address(http);
        Target target =
                connection.target(passwords.get("Password: ", streams, environment), environment);
        if (!UrlConnector.isOfCluster(target.url())) {
            throw StartupException.usage("the cluster's URL must be " + UrlConnector.FORMS);
        }
        List<InvoiceTable> described = describedTables(target.schema());
        try (Resources resources =
                new Resources(isJob ? target : passwords.following(target), described)) {
            if (!isJob) {
                serve(resources, target, pause, address);
                return StartupException.EXIT_OK;
            }
            try {
                resources.cluster().open().close();
            } catch (SQLException e) {
                throw ConnectionOptions.connectionFailure(target, e);
            }
            if (voidsLost) {
                return new LostEvents(resources, streams).run(spans, dryRun);
            } else if (decision != null) {
                new Release(resources, described.get(0), streams).run(released, decision, patience);
                return StartupException.EXIT_OK;
            }
            Jobs jobs = new Jobs(resources, patience, streams);
            return held ? jobs.held() : dryRun ? jobs.dryRun() : jobs.once();
        }
    }

    /** Returns whether the command ends by itself. */
    private boolean checkMode() {
        long modes =
                Stream.of(once || dryRun || voidsLost, held, !released.isEmpty())
                        .filter(on -> on)
                        .count();
        if (voidsLost && (modes > 1 || once || timeout != null)) {
            throw StartupException.usage(
                    "--void-lost cannot be combined with --once, --held, --release or --timeout");
        } else if (!voidsLost && !lost.isEmpty()) {
            throw StartupException.usage("--lost applies only to --void-lost; leave it out");
        } else if (modes > 1) {
            throw StartupException.usage(
                    "--held and --release cannot be combined with each other, --once or --dry-run");
        } else if (released.isEmpty() != (decision == null)) {
            throw StartupException.usage(
                    "--release and --as belong together; write --release ID --as same, or --release ID --as new");
        } else if (modes == 1 && (interval != null || http != null)) {
            throw StartupException.usage(
                    "--interval and --http apply only to a command that runs until it is stopped; leave them out");
        } else if (modes == 0 && timeout != null) {
            throw StartupException.usage(
                    "--timeout applies only to --once, --dry-run, --held and --release; leave it out");
        }
        return modes == 1;
    }

    private List<InvoiceTable> describedTables(String schema) {
        columns.check(tables);
        List<InvoiceTable> described =
                columns.tables(tables, schema, login.login(streams, environment));
        if (described.isEmpty()) {
            throw StartupException.usage(
                    "describe a table, with --table-file FILE or --table SEQUENCE=TABLE; see docs/develop/gap-free.md");
        } else if (!released.isEmpty() && described.size() > 1) {
            throw StartupException.usage("--release applies to one table; describe only that one");
        }
        return described;
    }

    private static void serve(
            Resources resources,
            Target target,
            @Nullable Duration pause,
            @Nullable HostPort address)
            throws InterruptedException {
        Shutdown shutdown = new Shutdown();
        List.of("TERM", "INT").forEach(name -> Signals.register(name, shutdown::begin));
        DaemonThreads.unstarted("login", () -> checkLogin(resources, target, shutdown)).start();
        new NumberService(resources, pause, shutdown).run(address);
    }

    /** A wrong URL or login ends the command at its start. The numbering reports an outage. */
    private static void checkLogin(Resources resources, Target target, Shutdown shutdown) {
        try {
            resources.cluster().open().close();
        } catch (SQLException e) {
            StartupException failure = ConnectionOptions.connectionFailure(target, e);
            if (failure.exitCode() == StartupException.EXIT_USAGE
                    || String.valueOf(e.getSQLState()).startsWith("28")) {
                shutdown.fail(failure);
            }
        }
    }

    static Duration seconds(double value, String option) {
        if (!(value >= SECONDS_MIN && value <= SECONDS_MAX)) {
            throw StartupException.usage(
                    "bad value " + value + " for " + option + "; allowed: 0.01 to 86400 seconds");
        }
        return Duration.ofMillis(Math.round(value * 1_000));
    }

    private static Span span(String text) {
        Span span = Span.parse(text);
        if (span == null) {
            throw StartupException.usage(
                    "bad value "
                            + text
                            + " for --lost; write the first and the last number, as in 1200-1457");
        }
        return span;
    }

    static HostPort address(String text) {
        try {
            return HostPort.parse(text);
        } catch (IllegalArgumentException e) {
            throw StartupException.usage("bad value for --http: " + e.getMessage());
        }
    }
}
