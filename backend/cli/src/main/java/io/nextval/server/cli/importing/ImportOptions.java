package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.position.MarginRule;

import org.jspecify.annotations.Nullable;

/**
 * How the import creates sequences in the cluster.
 *
 * @param margin how many values the source may still issue while the import runs, and until its
 *     clients switch to the cluster
 * @param cache the CACHE of new sequences; 1 for none, which is the strict kind; 0 for that of a
 *     Nextval source, and otherwise the kind that suits the source
 * @param dryRun whether nothing is written
 * @param privileges whether a cluster in use gets the users and privileges of a dump
 * @param byRule whether a sequence of a dump gets the default of {@link MarginRule}, in place of
 *     the margin
 * @param dump the positions and rates of the dump that is loaded; null if the margin is added to
 *     its statements as they are
 * @param liftCaps whether sequences move past their {@link CounterRanges}
 * @param reason what the accounts of an existing sequence record for the numbers that it skips
 */
public record ImportOptions(
        long margin,
        int cache,
        boolean dryRun,
        boolean privileges,
        boolean byRule,
        @Nullable DumpPositions dump,
        boolean liftCaps,
        String reason) {
    /** What the accounts record for the numbers that an import skips. */
    public static final String REASON = "margin of an import";

    /** Options with one margin for all sequences. */
    public ImportOptions(long margin, int cache, boolean dryRun, boolean privileges) {
        this(margin, cache, dryRun, privileges, false, null, false, REASON);
    }

    /** The options for one sequence whose margin is decided. */
    ImportOptions withMargin(long values) {
        return new ImportOptions(values, cache, dryRun, privileges);
    }

    /** The same options for a restore, which has its own reason. */
    public ImportOptions withReason(String other) {
        return new ImportOptions(margin, cache, dryRun, privileges, byRule, dump, liftCaps, other);
    }

    /** Options that leave the users and privileges of a cluster in use alone. */
    public ImportOptions(long margin, int cache, boolean dryRun) {
        this(margin, cache, dryRun, false);
    }
}
