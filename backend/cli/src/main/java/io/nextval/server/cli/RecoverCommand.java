package io.nextval.server.cli;

import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.recovery.Recovery;
import io.nextval.server.cli.recovery.RecoveryReport;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.cluster.directory.StoppedNode;
import io.nextval.server.config.StartupException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code nextval recover}: a cluster of one node from the last directory of a lost cluster. */
@Command(
        name = "recover",
        description = {
            "Make a new cluster of one node from the data directory of a stopped one, when a group"
                    + " has lost its quorum for good.",
            "Stop and --retire every other surviving node first. Never use it while other nodes run"
                    + " or can come back: both clusters would hand out the same numbers.",
            "The steps are in docs/recovery.md."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the directory is that of a new cluster, or is retired",
            "1:nothing was changed: the answer was not yes",
            "2:wrong usage, or nobody to ask and no --yes",
            "3:the directory is in use, damaged, or needs no recovery"
        })
final class RecoverCommand implements Callable<Integer> {
    private static final String YES = "yes";

    private final Streams streams;

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIR",
            description = "The data directory of a surviving node.")
    private Path data = Path.of("");

    @Option(
            names = "--margin",
            paramLabel = "N",
            description =
                    "How many numbers of each sequence may have been handed out that this directory"
                            + " has not heard of. Default: 1000.")
    private long margin = 1_000;

    @Option(
            names = "--retire",
            description =
                    "Do not recover: mark the directory so that no node starts from it again.")
    private boolean retire;

    @Option(
            names = "--with",
            paramLabel = "DIR",
            description =
                    "A copy of the retired directory of another surviving node; once for each."
                            + " Every group is taken from the newest log.")
    private List<Path> with = new ArrayList<>();

    @Option(names = "--yes", description = "Do not ask.")
    private boolean yes;

    RecoverCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws IOException {
        if (margin < 0) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "bad value '" + margin + "' for --margin; allowed: 0 or more");
        }
        if (retire && !with.isEmpty()) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "--retire and --with are separate steps; see docs/recovery.md");
        }
        List<StoppedNode> retired = new ArrayList<>();
        try (StoppedNode node = StoppedNode.open(data)) {
            if (node.resumed()) {
                streams.out().println("An earlier recovery was interrupted, and is done now.");
                printNext(node);
                return 0;
            }
            if (retire) {
                return retire(node);
            }
            with.forEach(copy -> retired.add(StoppedNode.open(copy)));
            return recover(node, new Recovery(node, retired, margin));
        } finally {
            retired.forEach(StoppedNode::close);
        }
    }

    private int retire(StoppedNode node) throws IOException {
        if (node.alone()) {
            throw needsNobody(node);
        }
        streams.out().println("Node " + node.id() + " of the cluster " + node.clusterId());
        streams.out().println("This retires " + data + ": no node can start from it again.");
        if (!yes && !agreed()) {
            streams.err().println("nextval: nothing was changed");
            return StartupException.EXIT_FAILURE;
        }
        node.retire();
        streams.out()
                .println(
                        "Done. Next: copy the directory to the node that you recover, and name the"
                                + " copy there with --with.");
        return 0;
    }

    private StartupException needsNobody(StoppedNode node) {
        return new StartupException(
                StartupException.EXIT_DATA,
                "node "
                        + node.id()
                        + " is a cluster of its own, and needs nobody else: "
                        + start(node));
    }

    private static String warning(List<String> lost) {
        return lost.isEmpty()
                ? " All other nodes are retired."
                : " Do it only if "
                        + String.join(", ", lost)
                        + " cannot come back:\nthe directory does not tell whether a majority"
                        + " of the cluster is alive, and if one is, both clusters\nhand out"
                        + " the same numbers. Retire every node that survived, and name it with"
                        + " --with.";
    }

    private int recover(StoppedNode node, Recovery recovery) throws IOException {
        if (recovery.others().isEmpty()) {
            throw needsNobody(node);
        }
        streams.out().println("Node " + node.id() + " of the cluster " + node.clusterId());
        new RecoveryReport(recovery).print(streams.out());
        streams.out()
                .println(
                        "\nThis makes a new cluster of node "
                                + node.id()
                                + " alone."
                                + warning(recovery.lost()));
        if (!yes && !agreed()) {
            streams.err().println("nextval: nothing was changed");
            return StartupException.EXIT_FAILURE;
        }
        Path kept = recovery.write();
        streams.out().println("\nDone. What was there before is kept in " + kept);
        printNext(node);
        return 0;
    }

    private boolean agreed() throws IOException {
        if (!streams.interactive()) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "nothing was changed: there is no terminal to ask at; say --yes if all of this"
                            + " is right");
        }
        streams.out().print("Type yes to go on: ");
        streams.out().flush();
        String answer = streams.in().readLine();
        return answer != null && answer.strip().equalsIgnoreCase(YES);
    }

    private void printNext(StoppedNode node) {
        streams.out()
                .println(
                        "Next: "
                                + start(node)
                                + "\n"
                                + DumpMarks.LOST_KEYS.formatted("the last entry in this log")
                                + "\nThen restart the applications, and let other nodes join.");
    }

    private String start(StoppedNode node) {
        return "nextval server --id " + node.id() + " --data " + data;
    }
}
