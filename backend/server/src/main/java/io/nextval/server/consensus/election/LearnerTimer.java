package io.nextval.server.consensus.election;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Avoids a deadlock of Ratis 3.3.0 when a learner becomes a voter. Stateless.
 *
 * <p>Ratis takes the entry that promotes a learner while it holds the group's lock, and waits there
 * for the learner's election timer thread to end. That thread takes the same lock each time it
 * wakes up. If it woke up just before, neither thread ever continues, and the node soon answers no
 * peer in any group. So the timer is stopped first, without holding the lock while it ends.
 *
 * <p>A learner does not need the timer, since it never stands for election. So nothing is lost if
 * the entry promotes nobody. A promotion starts a new timer.
 */
public final class LearnerTimer {
    /** Ratis names the thread after the member and the timer's class. */
    private static final String NAME_SUFFIX = "-FollowerState";

    private LearnerTimer() {}

    /** Whether this node is a learner, and the request changes the group's members. */
    public static boolean mayPromote(
            RaftServer.Division member, AppendEntriesRequestProto request) {
        return member.getInfo().isListener()
                && request.getEntriesList().stream().anyMatch(LogEntryProto::hasConfigurationEntry);
    }

    /** Stops the timer if this node is still a learner. Blocks until its thread has ended. */
    public static void stop(RaftServer.Division member) {
        String name = member.getMemberId() + NAME_SUFFIX;
        List<Thread> timers;
        synchronized (member) { // a snapshot may promote the node too, and a voter needs its timer
            if (!member.getInfo().isListener()) {
                return;
            }
            timers =
                    threads(member.getThreadGroup()).filter(t -> t.getName().equals(name)).toList();
            timers.forEach(Thread::interrupt);
        }
        try {
            for (Thread timer : timers) {
                timer.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the node is closing
        }
    }

    private static Stream<Thread> threads(ThreadGroup group) {
        Thread[] threads = new Thread[2 * group.activeCount() + 16];
        return Arrays.stream(threads, 0, group.enumerate(threads));
    }
}
