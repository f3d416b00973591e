/** The deterministic accounting of the memory that a group uses, and its budget. */
@NullMarked
package io.nextval.server.state.memory;

import org.jspecify.annotations.NullMarked;
