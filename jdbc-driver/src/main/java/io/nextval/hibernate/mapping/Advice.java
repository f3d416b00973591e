package io.nextval.hibernate.mapping;

import static io.nextval.numbering.Log.oneLine;

import io.nextval.numbering.SequenceName;
import io.nextval.rules.SqlQuotes;
import io.nextval.wire.Notice;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.SQLWarning;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/** Logs warnings: of sequences that do not match their annotations, and of keys. Thread-safe. */
public final class Advice {
    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    /** The attributes whose sequence's step was named. */
    private final Set<String> steps = ConcurrentHashMap.newKeySet();

    public void compareStep(Definition definition, SequenceName sequence, long step) {
        if (Math.abs(step) <= Math.abs(definition.incrementBy())
                || !steps.add(definition.where())) {
            return;
        }
        LOGGER.warning(
                "the values of "
                        + definition.where()
                        + " are "
                        + Math.abs(step)
                        + " apart, because the Nextval sequence "
                        + sequence
                        + " has that increment; @NextvalSequence allocates blocks from a"
                        + " sequence with increment 1. To get there with ALTER SEQUENCE "
                        + sequence.readable()
                        + " INCREMENT BY 1, follow docs/reference/hibernate.md#change-the-optimizer."
                        + " If the increment is intended, set incrementBy = "
                        + step);
    }

    public static void behind(Definition definition, long next, BigInteger used) {
        LOGGER.warning(
                "there are rows with "
                        + definition.where()
                        + " up to "
                        + used
                        + ", but the Nextval sequence "
                        + definition.sequence()
                        + " returns "
                        + next
                        + " next, so it will repeat their numbers. While the sequence"
                        + " is not in use, run SELECT setval("
                        + SqlQuotes.literal(definition.sequence().readable())
                        + ", "
                        + used
                        + "). For a sequence that does not exist yet, startWith sets the"
                        + " first value");
    }

    public static void mayRepeat(Definition definition, Object example, boolean hasCounters) {
        String sequence = definition.sequence().readable();
        LOGGER.warning(
                "there are rows with "
                        + definition.where()
                        + ", such as "
                        + oneLine(example)
                        + ", but the Nextval sequence "
                        + definition.sequence()
                        + " is new, so it may repeat their numbers. Before the first insert, run "
                        + (hasCounters
                                ? "ALTER SEQUENCE "
                                        + sequence
                                        + " ADVANCE COUNTERS (series, date, last number), with an"
                                        + " entry for each series and period that has rows"
                                : "SELECT advance("
                                        + SqlQuotes.literal(sequence)
                                        + ", last number)"));
    }

    /** Logs each warning that came with a number, such as that a key's number is void. */
    public static void warnings(Definition definition, @Nullable SQLWarning first) {
        for (SQLWarning each = first; each != null; each = each.getNextWarning()) {
            String message = oneLine(each.getMessage());
            LOGGER.warning(definition.where() + ": " + message + " (" + each.getSQLState() + ")");
        }
    }

    /** The same for a value of the reserve. */
    public static void warnings(Definition definition, List<Notice> notices) {
        for (Notice each : notices) {
            warnings(definition, new SQLWarning(each.message(), each.sqlState()));
        }
    }

    public static void unseen(Definition definition, Exception cause) {
        LOGGER.warning(
                "could not read the existing values of "
                        + definition.where()
                        + ", after which its sequence "
                        + definition.sequence()
                        + " must start; if the table has rows, set startWith: "
                        + cause.getMessage());
    }

    static void generatedKey(Definition definition) {
        LOGGER.warning(
                definition.where()
                        + ": the key is a generated id, which changes at each retry, so every rollback leaves a number open. Use afterCommit = true in place of key and settle, or a key that exists before the transaction");
    }

    static void unguardedKey(Definition definition) {
        LOGGER.warning(
                definition.where()
                        + ": the mapping shows no unique constraint on the number or on its key, so two concurrent transactions with one key could commit the same number. Add one, or use afterCommit = true");
    }
}
