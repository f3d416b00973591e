/** Immutable views of the replicated state, for readers on other threads. */
@NullMarked
package io.nextval.server.state.view;

import org.jspecify.annotations.NullMarked;
