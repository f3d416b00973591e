/** The faults of the random fault harness. {@code FaultKind} lists them. */
@NullMarked
package io.nextval.server.soak.faults;

import org.jspecify.annotations.NullMarked;
