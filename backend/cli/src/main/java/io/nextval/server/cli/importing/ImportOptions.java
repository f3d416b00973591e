package io.nextval.server.cli.importing;

/**
 * How the import creates sequences in the cluster.
 *
 * @param margin how many values the source may still issue while the import runs, and until its
 *     clients switch to the cluster
 * @param cache the CACHE of new sequences; 1 for none, which is the strict kind; 0 for that of a
 *     Nextval source, and otherwise none
 * @param dryRun whether nothing is written
 * @param privileges whether a cluster in use gets the users and privileges of a dump
 */
public record ImportOptions(long margin, int cache, boolean dryRun, boolean privileges) {

    /** Options that leave the users and privileges of a cluster in use alone. */
    public ImportOptions(long margin, int cache, boolean dryRun) {
        this(margin, cache, dryRun, false);
    }
}
