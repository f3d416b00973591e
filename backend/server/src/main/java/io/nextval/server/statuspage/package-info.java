/**
 * The status page on the HTTP port, which shows the cluster's health, its sequences and recent
 * events.
 *
 * <p>{@code Page} registers it with the port. The files in {@code src/main/resources} are plain
 * HTML, CSS and one script, which polls for JSON once a second. {@code ClusterData} writes the
 * report of {@code ClusterStatusCollector}. {@code SequenceData} writes one page of sequences from
 * a {@code SequenceIndex}, which is kept only while the page is in use. {@code EventWatch} records
 * elections and membership changes, which the collector merges across nodes.
 */
@NullMarked
package io.nextval.server.statuspage;

import org.jspecify.annotations.NullMarked;
