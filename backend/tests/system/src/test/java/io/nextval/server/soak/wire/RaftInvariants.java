package io.nextval.server.soak.wire;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks the safety properties of Raft (figure 3.2 of Ongaro's thesis) on the messages of one
 * group, as they are sent. It shares no code with the nodes. Not thread-safe.
 *
 * <p>Each entry names its predecessor, so the entries of all terms form a tree, and a leader's log
 * is a path in it. Entries that no message carried, such as those of a snapshot, are unknown, and a
 * check that would need one is skipped.
 */
final class RaftInvariants {
    private static final int VIOLATIONS_MAX = 20;

    private record Entry(int hash, @Nullable TermIndex previous) {}

    /** An entry that the leader of {@code inTerm} was the first to call committed. */
    private record Committed(TermIndex entry, long inTerm) {}

    private record Vote(String voter, long term, TermIndex candidateLast) {}

    /** The acknowledgements that existed when a leader announced a commit. */
    private record Commit(Term term, long index, Map<String, Long> acknowledged) {}

    private static final class Term {
        final long number;
        final String leader;
        final NavigableMap<Long, RaftConfigurationProto> configurations = new TreeMap<>();

        /** The last entry of this leader that each node has acknowledged. */
        final Map<String, TermIndex> acknowledged = new HashMap<>();

        long firstIndex = Long.MAX_VALUE;
        long commitIndex = -1;

        Term(long number, String leader) {
            this.number = number;
            this.leader = leader;
        }
    }

    private final NavigableMap<Long, Term> terms = new TreeMap<>();
    private final Map<TermIndex, Entry> entries = new HashMap<>();
    private final NavigableMap<Long, Committed> committed = new TreeMap<>();
    private final Map<List<Object>, String> candidates = new HashMap<>();
    private final Map<TermIndex, MessageKind> unannounced = new HashMap<>();

    /** For each entry that a message has carried or named, the latest term in which one did. */
    private final Map<TermIndex, Term> carried = new HashMap<>();

    private final List<Vote> votes = new ArrayList<>();
    private final List<Commit> doubtful = new ArrayList<>();
    private final Set<String> violations = new LinkedHashSet<>();

    /** The latest term in which each node has sent a vote or a vote request. */
    private final Map<String, Long> votedTerms = new HashMap<>();

    private long checkedCommits;
    private long checkedConfirmations;

    long checkedCommits() {
        return checkedCommits;
    }

    long checkedConfirmations() {
        return checkedConfirmations;
    }

    /** One leader per term. Returns false for a second one. */
    boolean leads(long term, RaftRpcRequestProto header) {
        String sender = header.getRequestorId().toStringUtf8();
        String leader = terms.computeIfAbsent(term, number -> new Term(number, sender)).leader;
        if (!leader.equals(sender)) {
            violated("term " + term + " has two leaders: " + leader + " and " + sender);
        }
        return leader.equals(sender);
    }

    void append(AppendEntriesRequestProto request) {
        if (!leads(request.getLeaderTerm(), request.getServerRequest())) {
            return;
        }
        Term term = terms.get(request.getLeaderTerm());
        TermIndex last =
                request.hasPreviousLog() ? TermIndex.valueOf(request.getPreviousLog()) : null;
        if (last != null) {
            carry(last, term);
        }
        for (LogEntryProto entry : request.getEntriesList()) {
            TermIndex at = TermIndex.valueOf(entry);
            carry(at, term);
            Entry sent = new Entry(entry.toByteString().hashCode(), last);
            Entry known = entries.putIfAbsent(at, sent);
            if (known == null && entry.getTerm() == term.number) {
                term.firstIndex = Math.min(term.firstIndex, entry.getIndex());
                if (entry.hasConfigurationEntry()) {
                    unannounced.put(at, kind(term, entry));
                    term.configurations.put(entry.getIndex(), entry.getConfigurationEntry());
                }
            } else if (known != null && !matches(known, sent)) {
                violated("two different entries are " + at);
            }
            last = at;
        }
        TermIndex commit = ancestor(last, request.getLeaderCommit());
        if (commit != null) {
            checkQuorum(term, commit);
            commit(commit, term.number);
        }
    }

    /** A snapshot ends with a committed entry. */
    void snapshot(InstallSnapshotRequestProto chunk) {
        if (leads(chunk.getLeaderTerm(), chunk.getServerRequest())) {
            commit(
                    TermIndex.valueOf(chunk.getSnapshotChunk().getTermIndex()),
                    chunk.getLeaderTerm());
        }
    }

    private void carry(TermIndex entry, Term term) {
        carried.merge(entry, term, (one, other) -> one.number > other.number ? one : other);
    }

    /** No log keeps another entry in the place of a committed one. */
    void holds(String node, List<TermIndex> entries) {
        for (TermIndex entry : entries) {
            Committed known = committed.get(entry.getIndex());
            if (known != null && !known.entry.equals(entry)) {
                violated(node + " keeps " + entry + " in place of the committed " + known.entry);
            }
        }
    }

    /** No message carries an entry that differs from one that was committed by its term. */
    private void checkCarried(TermIndex entry, Term term) {
        Committed known = committed.get(entry.getIndex());
        if (known != null && known.inTerm <= term.number && !known.entry.equals(entry)) {
            violated(
                    "%s sent %s in term %d, in place of the committed %s"
                            .formatted(term.leader, entry, term.number, known.entry));
        }
    }

    /** The kinds of the request's entries, the first time that this is asked for each. */
    Set<MessageKind> announce(AppendEntriesRequestProto request) {
        return request.getEntriesList().stream()
                .filter(entry -> entry.getTerm() == request.getLeaderTerm())
                .map(entry -> unannounced.remove(TermIndex.valueOf(entry)))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    private static boolean matches(Entry one, Entry other) {
        return one.hash == other.hash
                && (one.previous == null
                        || other.previous == null
                        || one.previous.equals(other.previous));
    }

    private static MessageKind kind(Term term, LogEntryProto entry) {
        Map.Entry<Long, RaftConfigurationProto> before =
                term.configurations.lowerEntry(entry.getIndex());
        if (before == null) {
            return MessageKind.FIRST_ENTRY_OF_TERM;
        }
        return ids(before.getValue().getPeersList())
                        .equals(ids(entry.getConfigurationEntry().getPeersList()))
                ? MessageKind.LEARNER_ENTRY
                : MessageKind.VOTER_ENTRY;
    }

    /** An acknowledgement counts for the node that sent it, whichever node was asked. */
    void appended(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        if (reply.getResult() == AppendResult.SUCCESS) {
            TermIndex last = TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1));
            terms.get(request.getLeaderTerm())
                    .acknowledged
                    .merge(
                            reply.getServerReply().getReplyId().toStringUtf8(),
                            last,
                            (one, other) -> one.compareTo(other) > 0 ? one : other);
        }
    }

    /** A candidate has voted for itself. */
    void campaign(RequestVoteRequestProto request) {
        vote(request.getServerRequest().getRequestorId().toStringUtf8(), request);
    }

    void granted(RequestVoteRequestProto request, RequestVoteReplyProto reply) {
        vote(reply.getServerReply().getReplyId().toStringUtf8(), request);
    }

    /** One vote per term. */
    private void vote(String voter, RequestVoteRequestProto request) {
        long term = request.getCandidateTerm();
        String candidate = request.getServerRequest().getRequestorId().toStringUtf8();
        votedTerms.merge(voter, term, Math::max);
        String earlier = candidates.putIfAbsent(List.of(voter, term), candidate);
        if (earlier == null) {
            votes.add(new Vote(voter, term, TermIndex.valueOf(request.getCandidateLastEntry())));
        } else if (!earlier.equals(candidate)) {
            violated(voter + " voted for " + earlier + " and " + candidate + " in term " + term);
        }
    }

    /**
     * A node never confirms a term after it has sent a vote or a vote request for a later one. Only
     * the votes count that were seen before the request: a reply may be overtaken by a vote on
     * another connection.
     *
     * @return the check of the reply
     */
    Consumer<RequestVoteReplyProto> termCheck(RaftRpcRequestProto request) {
        String voter = request.getReplyId().toStringUtf8();
        long voted = votedTerms.getOrDefault(voter, 0L);
        return reply -> {
            if (reply.getServerReply().getSuccess()) {
                checkedConfirmations++;
                if (reply.getTerm() < voted) {
                    violated(
                            "%s confirmed term %d after it had voted in term %d"
                                    .formatted(voter, reply.getTerm(), voted));
                }
            }
        };
    }

    /** A committed entry never changes. */
    private void commit(TermIndex last, long inTerm) {
        for (TermIndex entry = last; entry != null; entry = previous(entry)) {
            Committed known = committed.get(entry.getIndex());
            if (known != null && !known.entry.equals(entry)) {
                violated("both " + known.entry + " and " + entry + " are committed");
                return;
            } else if (known != null && known.inTerm <= inTerm) {
                return;
            }
            committed.put(entry.getIndex(), new Committed(entry, inTerm));
        }
    }

    /** A commit has a quorum of distinct voters. A leader counts only entries of its own term. */
    private void checkQuorum(Term term, TermIndex entry) {
        if (entry.getTerm() == term.number
                && entry.getIndex() > term.commitIndex
                && term.configurations.floorKey(entry.getIndex()) != null) {
            term.commitIndex = entry.getIndex();
            checkedCommits++;
            Map<String, Long> acknowledged = new TreeMap<>(Map.of(term.leader, entry.getIndex()));
            term.acknowledged.forEach(
                    (node, last) -> acknowledged.merge(node, last.getIndex(), Math::max));
            Commit commit = new Commit(term, entry.getIndex(), acknowledged);
            if (!hasQuorum(commit)) {
                doubtful.add(commit); // the leader may use a configuration that it has not sent yet
            }
        }
    }

    private static boolean hasQuorum(Commit commit) {
        NavigableMap<Long, RaftConfigurationProto> all = commit.term.configurations;
        return all.tailMap(all.floorKey(commit.index), true).values().stream()
                .anyMatch(
                        in ->
                                hasQuorum(commit, in.getPeersList())
                                        && (in.getOldPeersCount() == 0
                                                || hasQuorum(commit, in.getOldPeersList())));
    }

    private static boolean hasQuorum(Commit commit, List<RaftPeerProto> voters) {
        long copies =
                ids(voters).stream()
                        .filter(
                                voter ->
                                        commit.acknowledged.getOrDefault(voter, -1L)
                                                >= commit.index)
                        .count();
        return copies * 2 > voters.size();
    }

    /** Completes the checks that need all messages, and returns everything that was found. */
    List<String> violations() {
        for (Commit commit : doubtful) {
            if (!hasQuorum(commit)) {
                violated(
                        "%s committed entry %d of term %d without a quorum: %s"
                                .formatted(
                                        commit.term.leader,
                                        commit.index,
                                        commit.term.number,
                                        commit.acknowledged));
            }
        }
        terms.values().forEach(this::checkCompleteness);
        votes.forEach(this::checkRestriction);
        carried.forEach(this::checkCarried);
        return List.copyOf(violations);
    }

    /** A leader has every entry that was committed in an earlier term. */
    private void checkCompleteness(Term term) {
        TermIndex needed =
                committed.descendingMap().values().stream()
                        .filter(c -> c.inTerm < term.number)
                        .map(Committed::entry)
                        .findFirst()
                        .orElse(null);
        if (needed != null && term.firstIndex != Long.MAX_VALUE) {
            TermIndex own =
                    ancestor(TermIndex.valueOf(term.number, term.firstIndex), needed.getIndex());
            if (own != null && !own.equals(needed)) {
                violated(
                        term.leader
                                + " leads term "
                                + term.number
                                + " without the committed "
                                + needed);
            }
        }
    }

    /** A voter refuses a candidate that lacks what it has acknowledged to the previous leader. */
    private void checkRestriction(Vote vote) {
        Map.Entry<Long, Term> before = terms.lowerEntry(vote.term);
        TermIndex acknowledged =
                before == null ? null : before.getValue().acknowledged.get(vote.voter);
        if (acknowledged != null && acknowledged.compareTo(vote.candidateLast) > 0) {
            violated(
                    "%s acknowledged %s, and voted in term %d for a log that ends at %s"
                            .formatted(vote.voter, acknowledged, vote.term, vote.candidateLast));
        }
    }

    /**
     * The last entry at or below an index in the log that ends with {@code last}; null if unknown.
     */
    private @Nullable TermIndex ancestor(@Nullable TermIndex last, long index) {
        TermIndex entry = last;
        while (entry != null && entry.getIndex() > index) {
            entry = previous(entry);
        }
        return entry;
    }

    private @Nullable TermIndex previous(TermIndex entry) {
        Entry known = entries.get(entry);
        return known == null ? null : known.previous;
    }

    private static Set<String> ids(List<RaftPeerProto> peers) {
        return peers.stream().map(peer -> peer.getId().toStringUtf8()).collect(Collectors.toSet());
    }

    private void violated(String text) {
        if (violations.size() < VIOLATIONS_MAX) {
            violations.add(text);
        }
    }
}
