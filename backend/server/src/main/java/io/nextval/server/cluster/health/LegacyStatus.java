package io.nextval.server.cluster.health;

import io.nextval.server.command.ClusterVersion;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Translates between a {@link Heartbeat} and the answer to the question {@code which leads do you
 * take}, which releases before 0.3.0 use in its place. Stateless.
 *
 * <p>An answer lists the groups that a node can lead, as in {@code groups 0 2 connected}. A node of
 * {@link ClusterVersion#FIRST} sends an empty answer, and one of {@link ClusterVersion#SECOND}
 * sends no words after the groups. Unknown words are ignored.
 */
public final class LegacyStatus {
    private static final String CONNECTED = "connected";
    private static final String PARTIAL = "partial";
    private static final String SLOW = "slow";

    /** Tells a newer peer that this node has been upgraded. */
    private static final String HEARTBEATS = "heartbeats";

    private LegacyStatus() {}

    public static String answer(Heartbeat own) {
        StringBuilder text = new StringBuilder("groups");
        boolean connected = own.connectivity() == Heartbeat.Connectivity.FULL;
        if (own.warm() && !own.recovering() && !own.stopping() && connected && !own.slowDisk()) {
            new TreeSet<>(own.ready()).forEach(group -> text.append(' ').append(group));
        }
        text.append(' ').append(connected && !own.ready().isEmpty() ? CONNECTED : PARTIAL);
        return text + (own.slowDisk() ? " " + SLOW : "") + " " + HEARTBEATS;
    }

    /** The {@link ClusterVersion} of the node that gave an answer. */
    public static int version(String answer) {
        List<String> words = List.of(answer.split(" ", -1));
        if (words.contains(HEARTBEATS)) {
            return ClusterVersion.V0_3;
        } else if (words.contains(CONNECTED) || words.contains(PARTIAL)) {
            return ClusterVersion.V0_2;
        }
        return answer.isEmpty() ? ClusterVersion.FIRST : ClusterVersion.SECOND;
    }

    /**
     * The heartbeat of an older node. It does not say which peers it reaches, so it counts as
     * reaching all.
     *
     * @param groups how many groups there are; a node of the first release is ready for all
     */
    public static Heartbeat heartbeat(String answer, long heapBytes, int groups) {
        List<String> words = List.of(answer.split(" ", -1));
        return Heartbeat.builder(version(answer), heapBytes)
                .connectivity(
                        words.contains(PARTIAL)
                                ? Heartbeat.Connectivity.PARTIAL
                                : Heartbeat.Connectivity.FULL)
                .slowDisk(words.contains(SLOW))
                .warm(true)
                .ready(
                        IntStream.range(0, groups)
                                .filter(
                                        group ->
                                                answer.isEmpty()
                                                        || words.contains(Integer.toString(group)))
                                .boxed()
                                .collect(Collectors.toSet()))
                .reachesMajority(true)
                .build();
    }
}
