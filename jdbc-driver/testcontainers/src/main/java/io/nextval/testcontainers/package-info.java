/**
 * Runs Nextval in tests with <a href="https://java.testcontainers.org">Testcontainers</a>. {@link
 * NextvalContainer} is a single node, which the URL {@code jdbc:tc:nextval:0.10.0:///public} also
 * starts. {@link NextvalCluster} is a cluster whose nodes a test can kill and restart. The image is
 * built from {@code docker/Dockerfile} in the distribution.
 */
@NullMarked
package io.nextval.testcontainers;

import org.jspecify.annotations.NullMarked;
