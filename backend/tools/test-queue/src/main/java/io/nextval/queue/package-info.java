/**
 * Runs the test classes of all modules from one queue, longest first. Maven cannot do that: it
 * finishes the tests of a module before it starts those of the modules that depend on it, and it
 * packages them all again for each run.
 *
 * <p>Maven's profile {@code queue} describes each module's tests in a file, which {@link
 * io.nextval.queue.Suite} reads. {@link io.nextval.queue.Plan} divides them into jobs, and {@link
 * io.nextval.queue.TestQueue} gives those to JVMs that run {@link io.nextval.queue.Worker}.
 */
@NullMarked
package io.nextval.queue;

import org.jspecify.annotations.NullMarked;
