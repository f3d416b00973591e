/** A cluster of processes with everything that faults act on, and the checks of its nodes. */
@NullMarked
package io.nextval.server.soak.testbed;

import org.jspecify.annotations.NullMarked;
