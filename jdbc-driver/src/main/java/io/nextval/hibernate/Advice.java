package io.nextval.hibernate;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.SQLWarning;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/** Logs warnings: of sequences that do not match their annotations, and of keys. Any thread. */
final class Advice {
    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    /** The attributes whose sequence's step was named. */
    private final Set<String> steps = ConcurrentHashMap.newKeySet();

    /** The distance of drawn values, if there are enough to know it. */
    static OptionalLong stepOf(long[] drawn) {
        if (drawn.length < 2) {
            return OptionalLong.empty();
        }
        long step = drawn[1] - drawn[0];
        boolean begunAnew = drawn.length > 2 && drawn[2] - drawn[1] != step;
        return begunAnew ? OptionalLong.empty() : OptionalLong.of(step);
    }

    void compareStep(Definition definition, SequenceName sequence, long step) {
        if (Math.abs(step) <= Math.abs(definition.incrementBy())
                || !steps.add(definition.where())) {
            return;
        }
        LOGGER.warning(
                "the numbers of "
                        + definition.where()
                        + " are "
                        + Math.abs(step)
                        + " apart, since the sequence "
                        + sequence
                        + " of the Nextval cluster has that step; @NextvalSequence takes many at"
                        + " once from a sequence by 1. When no @SequenceGenerator draws from it any"
                        + " more: ALTER SEQUENCE "
                        + sequence.readable()
                        + " INCREMENT BY 1. If it is meant: incrementBy = "
                        + step);
    }

    static void behind(Definition definition, long next, BigInteger used) {
        LOGGER.warning(
                "there are rows with "
                        + definition.where()
                        + " up to "
                        + used
                        + ", but the sequence "
                        + definition.sequence()
                        + " of the Nextval cluster gives "
                        + next
                        + " next, so inserts will fail for duplicate keys. While nobody draws from"
                        + " it: SELECT setval('"
                        + definition.sequence().readable().replace("'", "''")
                        + "', "
                        + used
                        + "). Where a sequence begins that is yet to be created, startWith says");
    }

    /** Logs each warning that came with the number of a key, such as that the number is void. */
    static void warnings(Definition definition, @Nullable SQLWarning first) {
        for (SQLWarning each = first; each != null; each = each.getNextWarning()) {
            // The message has user text, which must not start a log line of its own.
            String message =
                    String.valueOf(each.getMessage()).replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
            LOGGER.warning(definition.where() + ": " + message + " (" + each.getSQLState() + ")");
        }
    }

    static void unseen(Definition definition, Exception cause) {
        LOGGER.warning(
                "could not look for rows with "
                        + definition.where()
                        + ", beyond which its sequence "
                        + definition.sequence()
                        + " has to begin; if there are any, say so by startWith: "
                        + cause.getMessage());
    }
}
