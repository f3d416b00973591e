/**
 * What {@code nextval import} does between two JDBC connections: a {@link
 * io.nextval.server.cli.importing.SourceCatalog} of each vendor says which sequences there are and
 * how far they are, {@link io.nextval.server.cli.importing.TargetCluster} is the cluster, and
 * {@link io.nextval.server.cli.importing.Importer} brings each sequence there as far as it has to
 * be. One thread.
 *
 * <p><b>How an import never goes backwards</b>, though clients draw on both sides. The target
 * depends on the source alone: its next value, plus the margin times the increment. So a second run
 * finds the same target and changes nothing. The margin counts values, so that a sequence in steps
 * of 50 keeps its phase.
 *
 * <p>A sequence is moved on by drawing the values up to the target in one request, and handing them
 * to nobody. That is one entry in the log, however many they are, and what others draw meanwhile
 * only takes the sequence further. With SETVAL or RESTART after a look at the sequence, clients
 * that draw in between would be taken back. With CYCLE there is no "further", so a sequence that is
 * behind is an error. With CACHE, the import waits until older blocks are over.
 */
@NullMarked
package io.nextval.server.cli.importing;

import org.jspecify.annotations.NullMarked;
