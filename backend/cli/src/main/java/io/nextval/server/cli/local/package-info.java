/**
 * Runs a cluster of server processes on this machine, for {@code nextval demo} and {@code nextval
 * bench}. {@link LocalCluster} starts one {@link ServerProcess} for each member of a {@link
 * ClusterLayout}. {@link ClassArchive} shortens their startup.
 */
@NullMarked
package io.nextval.server.cli.local;

import org.jspecify.annotations.NullMarked;
