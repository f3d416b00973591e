/**
 * The entry point, {@link io.nextval.server.Main}. A request passes through the packages endpoint,
 * execution, consensus and state, in that order; docs/internals/architecture.md traces one.
 */
@NullMarked
package io.nextval.server;

import org.jspecify.annotations.NullMarked;
