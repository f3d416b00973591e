package io.nextval.hibernate.mapping;

import static io.nextval.numbering.Log.oneLine;

import io.nextval.numbering.SequenceName;
import io.nextval.wire.Notice;

import org.jspecify.annotations.Nullable;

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

    public static void unchecked(SequenceName sequence, String reason) {
        LOGGER.warning(
                oneLine(
                        "could not check that the Nextval sequence %s is past the existing rows: %s"
                                .formatted(sequence, reason)));
    }

    /** Logs each warning that came with a number. */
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
                oneLine(
                        "could not read the existing values of %s, so make sure that its sequence %s is past them: %s"
                                .formatted(
                                        definition.where(),
                                        definition.sequence(),
                                        cause.getMessage())));
    }

    static void generatedKey(Definition definition) {
        LOGGER.warning(
                definition.where()
                        + ": the key is a generated id, which changes at each retry, so every rollback leaves a number open. Use afterCommit = true in place of key and settle, or a key that exists before the transaction");
    }

    static void unseenConstraints(Definition definition, String reason) {
        LOGGER.warning(
                oneLine(
                        "%s: could not check that the number or its key has a unique constraint, which settle needs: %s"
                                .formatted(definition.where(), reason)));
    }
}
