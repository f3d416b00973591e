package io.nextval.server.status;

import io.nextval.server.cluster.consistency.Finding;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.instruments.DurationHistogram;
import io.nextval.server.security.tls.CertificateStatus;
import io.nextval.server.status.NodeStatus.Follower;
import io.nextval.server.status.NodeStatus.Membership;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes a {@link NodeStatus} for peers. Stateless. The format has one item per line, with fields
 * separated by spaces.
 *
 * <pre>
 *   node n1
 *   version 0.1.0
 *   connections 12
 *   disk FREE SIZE
 *   overdue                                  only while an fsync is overdue
 *   certificate ENDS BEGAN AUTHORITY REFUSAL Unix times, 0 for none; URL-encoded texts since 0.8.0
 *   group 1 n1 TERM NUMBERS_PER_SECOND       - for no leader
 *   follower n2 heard BEHIND SECONDS         of the group above
 *   finding KIND GROUP TEXT…
 *   action 1 n1 KIND TEXT REASON OBSTACLE    URL-encoded texts; the obstacle may be empty
 *   second 1200 50000:17 60000:3             numbers, then latency bucket bound:calls
 *   idle 12                                  a run of idle seconds
 * </pre>
 *
 * <p>Later versions may add lines or append fields; earlier versions ignore both.
 */
final class NodeStatusCodec {
    private static final String NONE = "-";
    private static final String HEARD = "heard";

    /** The bound of the overflow bucket of {@link DurationHistogram}. */
    private static final long UNBOUNDED = Long.MAX_VALUE;

    private static final long[] BOUNDS = DurationHistogram.boundsNanos();

    private NodeStatusCodec() {}

    static String of(String id, NodeStatus node) {
        StringBuilder text = new StringBuilder(1_000);
        line(text, "node", id);
        line(text, "version", node.version());
        line(text, "connections", node.connections());
        line(text, "disk", node.diskFree(), node.diskSize());
        if (node.diskOverdue()) {
            line(text, "overdue");
        }
        CertificateStatus certificate = node.certificate();
        line(
                text,
                "certificate",
                certificate.ends(),
                certificate.began(),
                encode(certificate.authority()),
                encode(certificate.refusal()));
        for (Membership in : node.groups()) {
            String leader = in.leader().isEmpty() ? NONE : in.leader();
            line(text, "group", in.group(), leader, in.term(), in.numbersPerSecond());
            for (Follower f : in.followers()) {
                String heard = f.heard() ? HEARD : "silent";
                line(text, "follower", f.node(), heard, f.behind(), f.behindSeconds());
            }
        }
        node.findings().forEach(f -> line(text, "finding", f.kind().label(), f.group(), f.text()));
        for (ActionStatus action : node.actions()) {
            line(
                    text,
                    "action",
                    action.group(),
                    action.node(),
                    action.kind(),
                    encode(action.text()),
                    encode(action.reason()),
                    encode(action.obstacle()));
        }
        for (ClientActivity.Rate rate : node.clients()) {
            ClientActivity.Client client = rate.client();
            line(
                    text,
                    "client",
                    client.protocol(),
                    encode(client.user()),
                    encode(client.application()),
                    encode(client.host()),
                    rate.connections(),
                    rate.callsPerSecond());
        }
        int idle = 0;
        for (ActivitySecond second : node.seconds()) {
            if (second.isIdle()) {
                idle++;
                continue;
            }
            idle(text, idle);
            idle = 0;
            second(text, second);
        }
        idle(text, idle);
        return text.toString();
    }

    private static void line(StringBuilder text, Object... words) {
        for (int i = 0; i < words.length; i++) {
            text.append(i == 0 ? "" : " ").append(words[i]);
        }
        text.append('\n');
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decode(String field) {
        return URLDecoder.decode(field, StandardCharsets.UTF_8);
    }

    private static void idle(StringBuilder text, int seconds) {
        if (seconds > 0) {
            line(text, "idle", seconds);
        }
    }

    private static void second(StringBuilder text, ActivitySecond second) {
        text.append("second ").append(second.numbers());
        long[] counts = second.durations();
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] != 0) {
                text.append(' ').append(i < BOUNDS.length ? BOUNDS[i] : UNBOUNDED);
                text.append(':').append(counts[i]);
            }
        }
        text.append('\n');
    }

    /** Whether the status is that of another node, which has taken over this one's address. */
    static boolean isFromOtherThan(String id, String text) {
        return text.startsWith("node ") && !text.startsWith("node " + id + "\n");
    }

    /**
     * Decodes a peer's status.
     *
     * @throws IOException if the text is malformed
     */
    static NodeStatus parse(String text) throws IOException {
        try {
            return new Reader().read(text);
        } catch (RuntimeException e) {
            throw new IOException("malformed node status", e);
        }
    }

    /** Accumulates the parsed lines. */
    private static final class Reader {
        private String version = "";
        private long connections;
        private long free = -1;
        private long size = -1;
        private boolean overdue;
        private CertificateStatus certificate = CertificateStatus.NONE;
        private final List<Membership> groups = new ArrayList<>();
        private final List<ActivitySecond> seconds = new ArrayList<>();
        private final List<Finding> findings = new ArrayList<>();
        private final List<ActionStatus> actions = new ArrayList<>();
        private final List<ClientActivity.Rate> clients = new ArrayList<>();

        NodeStatus read(String text) {
            text.lines().forEach(line -> read(line.split(" ", -1)));
            return new NodeStatus(
                    version,
                    connections,
                    free,
                    size,
                    overdue,
                    certificate,
                    groups,
                    seconds,
                    findings,
                    actions,
                    clients);
        }

        private void read(String[] words) {
            switch (words[0]) {
                case "version" -> version = words[1];
                case "connections" -> connections = Long.parseLong(words[1]);
                case "disk" -> {
                    free = Long.parseLong(words[1]);
                    size = Long.parseLong(words[2]);
                }
                case "overdue" -> overdue = true;
                case "certificate" -> certificate = certificate(words);
                case "group" ->
                        groups.add(
                                new Membership(
                                        Integer.parseInt(words[1]),
                                        words[2].equals(NONE) ? "" : words[2],
                                        Long.parseLong(words[3]),
                                        Double.parseDouble(words[4]),
                                        List.of()));
                case "follower" -> follower(words);
                case "finding" -> finding(words);
                case "action" -> actions.add(action(words));
                case "client" -> clients.add(client(words));
                case "second" -> add(second(words), 1);
                case "idle" -> add(ActivitySecond.IDLE, Integer.parseInt(words[1]));
                default -> {
                    // added by a later version
                }
            }
        }

        private static CertificateStatus certificate(String[] words) {
            boolean hasTexts = words.length > 4;
            return new CertificateStatus(
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    hasTexts ? decode(words[3]) : "",
                    hasTexts ? decode(words[4]) : "");
        }

        private void finding(String[] words) {
            String text = String.join(" ", Arrays.asList(words).subList(3, words.length));
            for (Finding.Kind kind : Finding.Kind.values()) { // a later version may have more
                if (kind.label().equals(words[1])) {
                    findings.add(new Finding(kind, Integer.parseInt(words[2]), text));
                }
            }
        }

        private static ActionStatus action(String[] words) {
            return new ActionStatus(
                    Integer.parseInt(words[1]),
                    words[2],
                    words[3],
                    decode(words[4]),
                    decode(words[5]),
                    decode(words[6]));
        }

        private static ClientActivity.Rate client(String[] words) {
            return new ClientActivity.Rate(
                    new ClientActivity.Client(
                            words[1], decode(words[2]), decode(words[3]), decode(words[4])),
                    Long.parseLong(words[5]),
                    Double.parseDouble(words[6]));
        }

        private void follower(String[] words) {
            Membership last = groups.remove(groups.size() - 1);
            List<Follower> followers = new ArrayList<>(last.followers());
            followers.add(
                    new Follower(
                            words[1],
                            words[2].equals(HEARD),
                            Long.parseLong(words[3]),
                            Long.parseLong(words[4])));
            groups.add(
                    new Membership(
                            last.group(),
                            last.leader(),
                            last.term(),
                            last.numbersPerSecond(),
                            followers));
        }

        private void add(ActivitySecond second, int times) {
            for (int i = 0; i < times && seconds.size() < ActivityRecorder.SECONDS; i++) {
                seconds.add(second);
            }
        }

        /**
         * The peer's buckets may differ; each is mapped to the local bucket that contains its
         * bound.
         */
        private static ActivitySecond second(String[] words) {
            long[] durations = new long[BOUNDS.length + 1];
            for (int i = 2; i < words.length; i++) {
                int colon = words[i].indexOf(':');
                long bound = Long.parseLong(words[i].substring(0, colon));
                int found = Arrays.binarySearch(BOUNDS, bound);
                durations[found < 0 ? -found - 1 : found] +=
                        Long.parseLong(words[i].substring(colon + 1));
            }
            return new ActivitySecond(Long.parseLong(words[1]), durations);
        }
    }
}
