package io.nextval.server.cli;

import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.ConfigLoader;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.Setting;
import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.LogThrottle;
import io.nextval.server.node.Node;
import io.nextval.server.threads.DaemonThreads;

import org.jline.utils.Signals;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * {@code nextval server}: one node, which runs until a signal (SIGTERM, Ctrl-C) or a failure stops
 * it. Its options are the {@link Setting}s.
 */
@Command(
        name = ServerCommand.NAME,
        sortOptions = false,
        footerHeading = "%n",
        footer =
                "Each setting can also be given as an environment variable"
                        + " (NEXTVAL_LISTEN for --listen) or in the --config file (listen ="
                        + " HOST:PORT). The command line overrides the environment, which"
                        + " overrides the file.",
        description = {"Run one node until it receives SIGTERM or Ctrl-C."},
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The node was stopped by a signal and shut down cleanly.",
            "1:The node failed, or did not shut down in time.",
            "2:Invalid arguments or configuration.",
            "3:The data directory is in use, is unreadable, or has lost its log.",
            "4:Cannot listen on an address."
        })
public final class ServerCommand implements Callable<Integer> {
    public static final String NAME = "server";

    /** How long a node may take for a graceful shutdown; Docker kills it after 10 seconds. */
    private static final long STOP_MILLIS_MAX = 8_000;

    private static final Duration FOREVER = Duration.ofDays(36_500);

    private final Streams streams;
    private final CommandSpec spec;

    @Option(
            names = "--exit-with-parent",
            paramLabel = "PID",
            hidden = true,
            description = "Stop when the process PID exits or is killed.")
    private long parent = 0;

    private ServerCommand(Streams streams) {
        this.streams = streams;
        this.spec = CommandSpec.forAnnotatedObject(this);
        for (Setting setting : Setting.values()) {
            spec.addOption(option(setting));
        }
    }

    static CommandLine commandLine(Streams streams) {
        return new CommandLine(new ServerCommand(streams).spec);
    }

    private static OptionSpec option(Setting setting) {
        String defaultValue = setting.defaultValue();
        // The default gets its own line, or picocli would break an address at its colon.
        String[] description =
                defaultValue.isEmpty()
                        ? new String[] {setting.doc()}
                        : new String[] {setting.doc(), "Default: " + defaultValue + "."};
        return OptionSpec.builder(setting.option())
                .type(String.class)
                .arity("1")
                .paramLabel(setting.type().placeholder())
                .description(description)
                .build();
    }

    @Override
    public Integer call() throws InterruptedException {
        Logging.check();
        LogThrottle.install();
        NodeConfig config = ConfigLoader.load(options(), System.getenv());
        if (parent != 0) {
            exitWith(parent);
        }
        Node node = Node.start(config);
        Thread stop =
                new Thread(
                        () -> {
                            daemon(ServerCommand::haltWhenOverdue, "stop-overdue");
                            List.of("TERM", "INT") // a second signal forces the exit
                                    .forEach(name -> Signals.register(name, ServerCommand::halt));
                            node.close();
                            // A clean shutdown after a signal is not a failure: exit with 0, not
                            // 143.
                            Runtime.getRuntime().halt(node.exitCode());
                        },
                        "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        if (node.awaitReady(FOREVER)) {
            streams.out().println(readyLine(config.id(), node));
        }
        node.awaitStopped();
        if (!stop.isAlive()) {
            withdraw(stop);
        }
        return node.exitCode();
    }

    private static String readyLine(String id, Node node) {
        return "nextval "
                + id
                + " ready: jdbc:nextval://"
                + node.clientAddress()
                + " (raft "
                + node.raftAddress()
                + ", http "
                + node.httpAddress()
                + (node.postgresAddress() == null ? "" : ", postgres " + node.postgresAddress())
                + ")";
    }

    private Map<Setting, String> options() {
        Map<Setting, String> options = new EnumMap<>(Setting.class);
        CommandLine.ParseResult parsed = spec.commandLine().getParseResult();
        for (Setting setting : Setting.values()) {
            if (parsed.hasMatchedOption(setting.option())) {
                options.put(setting, parsed.matchedOptionValue(setting.option(), ""));
            }
        }
        return options;
    }

    /** The node stopped by itself: its exit code counts, so the hook must not run. */
    private static void withdraw(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending already, and the hook decides how.
        }
    }

    private static void exitWith(long pid) {
        ProcessHandle process =
                ProcessHandle.of(pid)
                        .orElseThrow(
                                () ->
                                        new StartupException(
                                                StartupException.EXIT_FAILURE,
                                                "the process "
                                                        + pid
                                                        + " of --exit-with-parent is not running"));
        daemon(
                () -> {
                    process.onExit().join();
                    daemon(ServerCommand::haltWhenOverdue, "orphaned-overdue");
                    System.exit(StartupException.EXIT_FAILURE);
                },
                "orphaned");
    }

    private static void haltWhenOverdue() {
        try {
            Thread.sleep(STOP_MILLIS_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        halt();
    }

    private static void halt() {
        Runtime.getRuntime().halt(StartupException.EXIT_FAILURE);
    }

    private static void daemon(Runnable action, String name) {
        DaemonThreads.unstarted(name, action).start();
    }
}
