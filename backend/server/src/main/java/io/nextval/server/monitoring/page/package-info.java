/**
 * The web page at the HTTP port: how the cluster is, what its sequences do, what happened lately.
 *
 * <p>{@code Page} hangs it into the port. Its files, in {@code src/main/resources}, are plain HTML,
 * CSS and one script, which asks for data as JSON once a second: {@code ClusterData} writes what
 * {@code figures} gathers, {@code SequenceData} one page of the sequences out of a {@code
 * SequenceIndex}, which is kept only while somebody looks. {@code EventWatch} notes elections and
 * who comes and goes, {@code ClusterStatusCollector} brings the notes of all nodes together.
 */
@NullMarked
package io.nextval.server.monitoring.page;

import org.jspecify.annotations.NullMarked;
