/**
 * Raft consensus, built on Apache Ratis. A node has one replica of each group, and each replica has
 * one role at a time:
 *
 * <ul>
 *   <li>A <b>learner</b> stores the log, but is in no quorum and never campaigns. Ratis calls it a
 *       listener.
 *   <li>A <b>follower</b> is a voter that stores the log, and may campaign.
 *   <li>A <b>candidate</b> is a voter that asks the others to elect it.
 *   <li>A <b>leader</b> is a voter that appends entries, and sends them to all other replicas.
 * </ul>
 *
 * <p>The table lists every transition, with the class that starts it.
 *
 * <pre>
 * from       to         when                                            started by
 * ---------  ---------  ----------------------------------------------  -------------------------
 * (new)      follower   the node is one of the group's first voters     RaftNode
 * (new)      learner    the node is not one of them                     RaftNode
 * (restart)  follower   its stored configuration lists it as a voter    Ratis
 * (restart)  learner    its stored configuration lists it as a learner  Ratis
 *
 * learner    follower   its latest configuration lists it as a voter    FollowerLog
 * follower   learner    its latest configuration no longer does         FollowerLog
 *
 * follower   candidate  the leader's process has exited, and no other   FailoverCandidateSelector
 *                       voter that answers should go first
 * follower   candidate  no leader was heard for two seconds, and a      LeaderSilenceDetector
 *                       quorum has granted its pre-vote
 * follower   candidate  the leader asks it to take over                 PeerRequestHandler
 * follower   candidate  its election timeout has expired                Ratis
 *
 * candidate  leader     a quorum of its voters has voted for it         Ratis
 * candidate  candidate  the election has timed out, so it tries again   Ratis
 * candidate  follower   the voters have refused, or know a later term   Ratis
 * candidate  follower   a leader of its term or a later one calls       Candidacies
 * candidate  follower   a candidate of a later term asks for its vote   Votes, Candidacies
 *
 * leader     follower   a leader of a later term calls                  Candidacies
 * leader     follower   a candidate of a later term asks for its vote   Votes
 * leader     follower   a reply carries a later term                    Ratis
 * leader     follower   no quorum has answered for two seconds          CheckQuorum
 * leader     follower   its disk is stalled, and others can go on       StalledLogs
 * leader     follower   a quorum answers, but nothing was committed     StalledCommits
 *                       for five seconds
 * leader     follower   its state differs from that of the others       DivergedReplicas
 * </pre>
 *
 * <p>The last four transitions go through {@code StepDown}, and keep the term. Ratis has a slower
 * check of the quorum too, and deposes a leader whose JVM has paused for long. A planned transfer
 * ({@code LeadershipTransfers}) is two rows: the leader asks a follower to take over, and becomes a
 * follower when that candidate asks for its vote. A leader never demotes itself, so it becomes a
 * learner only by way of follower.
 *
 * <p>A configuration takes effect when it enters the log or arrives with a snapshot, and a
 * truncation of the log can undo it. A replica can therefore be wrong about its role, so a learner
 * answers requests for votes too. A candidate counts only the voters of its own configuration.
 *
 * <p><b>Invariant.</b> A replica's term, vote, role, log and configuration have one writer at a
 * time. {@code Candidacies} explains how, and {@code docs/internals/raft.md} has the arguments.
 *
 * <p>The packages, of which each uses only those before it: {@code internals} reaches the
 * non-public members of Ratis, {@code transport} connects the nodes, {@code election} decides votes
 * and detects lost leaders, {@code disk} makes writes durable and watches the disk, {@code
 * replication} copies the log, {@code storage} keeps a group's files, {@code peers} names and calls
 * the other nodes, {@code timing} measures log entries, {@code proposal} batches commands into
 * entries, and {@code raft} offers the groups to the rest of the server.
 */
@NullMarked
package io.nextval.server.consensus;

import org.jspecify.annotations.NullMarked;
