/** Runs a cluster of server processes on this machine, for the demo and the benchmark. */
@NullMarked
package io.nextval.server.cli.local;

import org.jspecify.annotations.NullMarked;
