package io.nextval.server.cli;

import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.cli.options.AcceptOption;
import io.nextval.server.cli.options.ChangesOption;
import io.nextval.server.cli.options.CommonOptionsFirst;
import io.nextval.server.cli.options.DocumentOptions;
import io.nextval.server.cli.options.IdFileOption;
import io.nextval.server.cli.options.MarginOptions;
import io.nextval.server.cli.recovery.Recovery;
import io.nextval.server.cli.recovery.RecoveryReport;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.cluster.directory.StoppedNode;
import io.nextval.server.config.StartupException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/** {@code nextval recover}: rebuilds a single-node cluster from the surviving data directories. */
@Command(
        name = "recover",
        customSynopsis =
                "nextval recover --data=DIR [--retire] [--with=DIR]... [--table-file=FILE]...%n         [--id-file=FILE]... [--lost-rows] [--yes] [OPTION]...",
        modelTransformer = CommonOptionsFirst.class,
        description = {
            "Rebuild a single-node cluster after a permanent loss of quorum.",
            "The command works on the data directory of a stopped node. First stop"
                    + " every other surviving node and mark its directory with --retire. Never"
                    + " recover while other nodes are running or can come back: both clusters"
                    + " would issue the same numbers.",
            "See docs/incidents/lost-quorum.md for the procedure."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The directory was recovered or retired.",
            "1:You did not confirm, a sequence needs a --margin, the documents have conflicts or doubts, or a log is dated in the future. Nothing was changed.",
            "2:Invalid arguments, or no terminal for the confirmation and no --yes.",
            "3:The directory is in use, is damaged, or needs no recovery."
        })
final class RecoverCommand implements Callable<Integer> {
    private static final String YES = "yes";

    private final Streams streams;
    private final Map<String, String> environment;

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIR",
            description = "Data directory of a surviving node.")
    private Path data = Path.of("");

    @Option(
            names = "--retire",
            description =
                    "Instead of recovering, mark the directory so that no node can start"
                            + " from it again.")
    private boolean retire;

    @Option(
            names = "--with",
            paramLabel = "DIR",
            description =
                    "Copy of the retired data directory of another surviving node. Repeat"
                            + " for each node. Each Raft group is recovered from its newest log.")
    private List<Path> with = new ArrayList<>();

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Mixin private DocumentOptions documents = new DocumentOptions();
    @Mixin private IdFileOption idFiles = new IdFileOption();
    @Mixin private MarginOptions margins = new MarginOptions();
    @Mixin private AcceptOption accept = new AcceptOption();
    @Mixin private ChangesOption changes = new ChangesOption();

    RecoverCommand(Streams streams, Map<String, String> environment) {
        this.environment = environment;
        this.streams = streams;
    }

    @Override
    public Integer call() throws IOException {
        MarginRule rule = margins.rule();
        if (retire && !with.isEmpty()) {
            throw StartupException.usage(
                    "--retire and --with are separate steps; see docs/incidents/lost-quorum.md");
        }
        requireDistinctDirectories();
        DocumentSources sources =
                documents.sources(null, "public", accept.values(), streams, environment);
        List<StoppedNode> retired = new ArrayList<>();
        try (StoppedNode node = StoppedNode.open(data)) {
            if (node.resumed()) {
                streams.out().println("Completed an earlier recovery that was interrupted.");
                printNext(node);
                return 0;
            }
            if (retire) {
                return retire(node);
            }
            with.forEach(copy -> retired.add(StoppedNode.open(copy)));
            SequenceChanges newer = changes.read();
            IdColumns ids =
                    idFiles.read(documents.login(streams, environment), rule.lostRows(), newer);
            return recover(
                    node,
                    new Recovery(node, retired, new PositionSources(sources, ids, rule), newer));
        } finally {
            retired.forEach(StoppedNode::close);
        }
    }

    private void requireDistinctDirectories() throws IOException {
        List<Path> directories = new ArrayList<>(with);
        directories.add(data);
        Set<Path> seen = new HashSet<>();
        for (Path directory : directories) {
            if (Files.exists(directory) && !seen.add(directory.toRealPath())) {
                throw new StartupException(
                        StartupException.EXIT_DATA,
                        directory + " is given twice; give one directory for each node");
            }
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
                        "Done. Next: copy the directory to the node that you are"
                                + " recovering, and pass the copy to --with there.");
        return 0;
    }

    private StartupException needsNobody(StoppedNode node) {
        return new StartupException(
                StartupException.EXIT_DATA,
                "node "
                        + node.id()
                        + " is a single-node cluster and needs no recovery; start it with: "
                        + start(node));
    }

    private static String warning(List<String> lost) {
        return lost.isEmpty()
                ? " All other nodes are retired."
                : " Continue only if "
                        + String.join(", ", lost)
                        + " cannot come back.\nThis command cannot tell whether a quorum of the"
                        + " old cluster is still running. If one is, both\nclusters issue the"
                        + " same numbers. Retire every surviving node and pass it to --with.";
    }

    private int recover(StoppedNode node, Recovery recovery) throws IOException {
        if (recovery.others().isEmpty()) {
            throw needsNobody(node);
        }
        streams.out().println("Node " + node.id() + " of the cluster " + node.clusterId());
        new RecoveryReport(recovery).print(streams.out());
        streams.out()
                .println(
                        "\nThis creates a new cluster with "
                                + node.id()
                                + " as its only node."
                                + warning(recovery.lost()));
        if (!yes && !agreed()) {
            streams.err().println("nextval: nothing was changed");
            return StartupException.EXIT_FAILURE;
        }
        Path kept = recovery.write();
        streams.out().println("\nDone. The previous data is kept in " + kept);
        printNext(node);
        return 0;
    }

    private boolean agreed() throws IOException {
        if (!streams.interactive()) {
            throw StartupException.usage(
                    "nothing was changed: there is no terminal to ask for"
                            + " confirmation; use --yes to confirm");
        }
        streams.out().print("Type yes to continue: ");
        streams.out().flush();
        String answer = streams.in().readLine();
        return answer != null && answer.strip().equalsIgnoreCase(YES);
    }

    private void printNext(StoppedNode node) {
        streams.out()
                .println(
                        "Next: "
                                + start(node)
                                + " # with your other options, but without --peers\n"
                                + DumpMarks.LOST_KEYS.formatted("the last entry in this log")
                                + " This does not apply to the tables and the keys that you have given to this command."
                                + "\nThen restart the applications, and let other nodes join."
                                + "\nTake a new backup: the older ones lack the margin of this recovery, and could issue numbers twice.");
    }

    private String start(StoppedNode node) {
        return "nextval server --id " + node.id() + " --data " + data;
    }
}
