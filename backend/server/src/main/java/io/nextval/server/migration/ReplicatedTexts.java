package io.nextval.server.migration;

import io.nextval.server.state.value.CodedText;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewords messages of the state machine before a client or an operator sees them. Thread-safe.
 *
 * <p>The state machine cannot change a released text. It records answers for retries, and their
 * lengths count against its limits, so replicas of two versions would come to different decisions.
 * A new message is a {@link CodedText}, and needs no rule here.
 */
public final class ReplicatedTexts {
    /** A whole text as the state machine has it, and as it is shown; each %s is carried over. */
    record Rule(String stored, Pattern pattern, String shown) {}

    static final List<Rule> RULES =
            List.of(
                    rule(
                            "sequence \"%s\" begins at %s, but one of this name that was dropped had come to %s; to go on behind it: %s",
                            "sequence \"%s\" starts at %s, but a dropped sequence of this name had reached %s; to continue from there: %s"),
                    rule(
                            "sequence \"%s\" begins at %s, but one of this name that was dropped had come to %s",
                            "sequence \"%s\" starts at %s, but a dropped sequence of this name had reached %s"),
                    rule(
                            "ALTER SEQUENCE %s WITH ACCOUNTS has it keep them from the next number on.",
                            "Run ALTER SEQUENCE %s WITH ACCOUNTS to record them, starting with the next number."),
                    rule(
                            "It is not among the numbers that were drawn since it keeps accounts.",
                            "The sequence has not issued this number since it began to keep accounts."),
                    rule(
                            "What has this number is stored.",
                            "A settled number belongs to a stored document."),
                    rule(
                            "Cancel it by a document of its own, with a number of its own.",
                            "Issue a cancellation document with a new number."),
                    rule(
                            "%s keeps accounts, so it can not go back: %s was drawn or skipped",
                            "%s keeps accounts, so it cannot go back: %s was drawn or skipped"),
                    rule(
                            "%s numbers are more than %s, which keeps accounts, gives at once",
                            "cannot draw %s numbers at once from %s, which keeps accounts"),
                    rule(
                            "there is no room for more accounts: all of a group may take %s bytes",
                            "no room for more accounts: the limit is %s bytes per group"),
                    rule(
                            "there is no room for another key: a group keeps %s, or fewer if a heap is full",
                            "no room for another idempotency key: the limit is %s per group, or fewer if a heap is full"),
                    rule(
                            "too many comments in group %s: the limit is %s bytes of all together",
                            "too many comments in group %s: the limit is %s bytes in total"),
                    rule(
                            "sequence \"%s\" would exceed its default quota: the remaining memory is reserved for smaller sequences",
                            "sequence \"%s\" would exceed its default quota: a sequence may use 8/9 of the memory budget that other data leaves"),
                    rule(
                            "Ask an operator for more memory or for a quota of its own (ALTER SEQUENCE … QUOTA). nextval.sequence_usage shows what each sequence holds.",
                            "Give every node a larger heap, or summarize old accounts with ALTER SEQUENCE … SUMMARIZE AFTER '…', which PROTECTED allows. For keys without accounts, shorten KEEP KEYS. \"nextval status\" gives the statement that fits."),
                    rule(
                            "Ask an operator to give every node a larger heap, or to free memory: \"nextval status\" names the largest consumers.",
                            "Give every node a larger heap, or summarize old accounts with ALTER SEQUENCE … SUMMARIZE AFTER '…', which PROTECTED allows. For keys without accounts, shorten KEEP KEYS. \"nextval status\" gives the statement that fits."),
                    rule(
                            "Ask an operator to free memory: nextval.sequence_usage shows what each sequence holds.",
                            "Upgrade every node to release 0.5.0 or later, which ends this limit."),
                    rule(
                            "Keep keys for a shorter time, as in ALTER SEQUENCE … KEEP KEYS '7 days', or use nextval.",
                            "Upgrade every node to release 0.5.0 or later, which ends this limit. If a heap is full, give every node a larger one. A shorter KEEP KEYS frees only keys without an account."),
                    rule(
                            "Drop sequences that are not needed, or add groups.",
                            "Upgrade every node to release 0.5.0 or later, which ends this limit."),
                    rule("It is defined otherwise, and %s.", "Its definition differs, and %s."),
                    rule(
                            "Give it the definition that it has there.",
                            "Use the same definition in every database."),
                    rule(
                            "%s; who owns the sequence does it on a direct connection to the cluster, or with nextval.owner=true in the application's URL",
                            "%s; the owner can do it on a direct connection to the cluster, or with nextval.owner=true in the application's URL"),
                    rule(
                            "If the load was interrupted, run nextval import again. %s",
                            "If the load was interrupted, run the same nextval restore or nextval import again. %s"),
                    rule(
                            "Pass the key and the series exactly as the draw did; nextval.numbers shows them.",
                            "Pass the key and the series exactly as the draw did; nextval.numbers shows them. A summarized number is already settled, and its key is no longer known."),
                    rule(
                            "The call was for %sWhat has this number is stored.",
                            "The call was for %sA settled number belongs to a stored document."),
                    rule("ticket already settled", "request id was already acknowledged"),
                    rule("too many unsettled calls", "too many unacknowledged requests"),
                    rule(
                            "A group keeps %s answers of one client, and %s bytes of them; all clients of a user have no more of the %s bytes for everybody's than are left.",
                            "A group keeps up to %s answers and %s bytes per client. Of the %s bytes for all clients, one user may use no more than remain free."),
                    rule(
                            "They have %s places, and no more than that are left for everybody else.",
                            "This user has %s client sessions, which is at least as many as remain free."),
                    rule(
                            "Look at what there is, and repeat the statement if it is needed.",
                            "Check whether the statement took effect, and repeat it if it did not."),
                    rule(
                            "node \"%s\" is still a member of the cluster with another data folder",
                            "node \"%s\" is still a member of the cluster, with another data directory"),
                    rule(
                            "If that folder is lost, run %s and then let the node join with an empty one. If it is not, choose another id.",
                            "If that directory is lost, run %s and then let the node join with an empty one. Otherwise, choose another id."),
                    rule(
                            "node \"%s\" was removed from the cluster, so its data folder can not be used any more",
                            "node \"%s\" was removed from the cluster, so its data directory can no longer be used"),
                    rule(
                            "It can join anew with an empty data folder.",
                            "It can join again with an empty data directory."),
                    rule(
                            "the data folder of node \"%s\" is a copy or was restored",
                            "the data directory of node \"%s\" is a copy or was restored"),
                    rule(
                            "Use the original folder. If it is lost, run %s and then let the node join with an empty one.",
                            "Use the original directory. If it is lost, run %s and then let the node join with an empty one."),
                    rule(
                            "node \"%s\" is not known with this data folder",
                            "node \"%s\" is not known with this data directory"),
                    rule(
                            "node \"%s\" is the only one of the cluster",
                            "node \"%s\" is the only node of the cluster"),
                    rule("SHOW NODES lists those that are.", "SHOW NODES lists the nodes."),
                    rule(
                            "node \"%s\" can not be removed while node \"%s\" is leaving",
                            "node \"%s\" cannot be removed while node \"%s\" is leaving"));

    private ReplicatedTexts() {}

    /** A message, detail or hint as it is shown; most are returned unchanged. */
    public static String reword(String stored) {
        String text = CodedText.render(stored);
        for (Rule rule : RULES) {
            Matcher match = rule.pattern.matcher(text);
            if (match.matches()) {
                Object[] values = new Object[match.groupCount()];
                for (int i = 0; i < values.length; i++) {
                    values[i] = match.group(i + 1);
                }
                return rule.shown.formatted(values);
            }
        }
        return text;
    }

    /** Atomic groups keep the match linear, whatever names and reasons a text contains. */
    private static Rule rule(String stored, String shown) {
        List<String> parts = Stream.of(stored.split("%s", -1)).map(Pattern::quote).toList();
        String middle =
                parts.stream()
                        .skip(1)
                        .limit(Math.max(0, parts.size() - 2))
                        .map(part -> "(?>(.*?)" + part + ")")
                        .collect(Collectors.joining());
        String end = parts.size() == 1 ? "" : "(.*)" + parts.get(parts.size() - 1);
        return new Rule(
                stored, Pattern.compile(parts.get(0) + middle + end, Pattern.DOTALL), shown);
    }
}
