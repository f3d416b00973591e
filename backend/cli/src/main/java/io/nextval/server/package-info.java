/**
 * The entry point, {@link io.nextval.server.Main}. A request passes through the packages frontend,
 * execution, raft and state, in that order; docs/internals/architecture.md traces one.
 */
@NullMarked
package io.nextval.server;

import org.jspecify.annotations.NullMarked;
