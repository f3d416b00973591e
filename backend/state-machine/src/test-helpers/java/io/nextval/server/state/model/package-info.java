/**
 * Seeded histories of all log commands, and a model of what they must do. {@link History} is the
 * entry point.
 */
@NullMarked
package io.nextval.server.state.model;

import org.jspecify.annotations.NullMarked;
