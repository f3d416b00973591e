package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.state.GroupState;
import io.nextval.server.threads.DaemonThreads;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** A node that is far behind in applying its log does not keep its group from serving. */
@Timeout(120)
@Tag("thorough")
@SuppressWarnings("NullAway.Init")
class ReplayingLeaderIT {
    private static final List<String> IDS = List.of("n1", "n2", "n3");
    private static final int BACKLOG = 100;

    @TempDir Path directory;

    private final Map<String, CompletableFuture<Boolean>> paused = new HashMap<>();
    private LocalGroup nodes;
    private String first;
    private List<String> followers;

    @BeforeEach
    void start() throws Exception {
        nodes = new LocalGroup(directory, IDS);
        first = nodes.leader();
        followers = IDS.stream().filter(id -> !id.equals(first)).toList();
    }

    @AfterEach
    void stop() {
        paused.values().forEach(pause -> pause.complete(true));
        nodes.close();
        assertThat(nodes.fatal).isEmpty();
    }

    /** The other survivor lacks a committed entry, so it cannot win the first election. */
    @Test
    void passesItsLogOnAndHandsOverBeforeItHasAppliedIt() throws Exception {
        String late = followers.get(0);
        String current = followers.get(1);
        pauseApplying(late);
        write(BACKLOG);
        nodes.stop(current);
        long entries = write(1);

        nodes.stop(first);
        nodes.restart(current);

        assertThat(nodes.leader()).isEqualTo(current);
        assertThat(nodes.group(current).state().appliedEntries()).isGreaterThanOrEqualTo(entries);
        assertThat(nodes.group(late).state().appliedEntries()).isLessThan(BACKLOG);
    }

    @Test
    void staysTheLeaderWhileAllReplayAndYieldsToTheFirstThatFinishes() throws Exception {
        followers.forEach(this::pauseApplying);
        long entries = write(BACKLOG);
        nodes.stop(first);

        String elected = await().atMost(LocalGroup.LIMIT).until(this::elected, id -> !id.isEmpty());
        long term = nodes.group(elected).term();
        await().during(Duration.ofSeconds(1))
                .atMost(LocalGroup.LIMIT)
                .until(() -> elected().equals(elected) && nodes.group(elected).term() == term);

        String other = followers.get(1 - followers.indexOf(elected));
        Objects.requireNonNull(paused.get(other)).complete(true);

        assertThat(nodes.leader()).isEqualTo(other);
        assertThat(nodes.group(other).state().appliedEntries()).isGreaterThanOrEqualTo(entries);
    }

    /** The follower that has won an election, or nothing. */
    private String elected() {
        return followers.stream()
                .filter(id -> nodes.group(id).heard() != null)
                .findAny()
                .orElse("");
    }

    /** Returns the number of entries that the leader has applied afterwards. */
    private long write(int entries) throws Exception {
        for (int i = 0; i < entries; i++) {
            nodes.group(first).submit(new BarrierCommand(0, 0)).get();
        }
        return nodes.group(first).lastKnown(GroupState::appliedEntries);
    }

    /** A reader of the state keeps the replica from applying. It still stores entries and votes. */
    private void pauseApplying(String id) {
        CompletableFuture<Boolean> reading = new CompletableFuture<>();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        paused.put(id, resumed);
        GroupReplica replica = nodes.group(id);
        DaemonThreads.unstarted(
                        "reader",
                        () -> replica.lastKnown(state -> reading.complete(true) && resumed.join()))
                .start();
        reading.join();
    }
}
