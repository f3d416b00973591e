/**
 * Factories for named daemon threads and Netty event loops. Daemon threads keep an embedded node
 * from blocking the exit of its JVM.
 */
@NullMarked
package io.nextval.server.threads;

import org.jspecify.annotations.NullMarked;
