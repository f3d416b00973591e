/**
 * The model of a sequence: its name, options and definition, its periods and formats, and the texts
 * of its keys. All classes are immutable or stateless, and thread-safe.
 *
 * <p>{@link SequenceOptions} are what a statement says, and a {@link SequenceDefinition} is their
 * result. Its {@link Numbering} selects a counter and prints a number with a {@link CodeFormat}.
 *
 * <p>The state machine calls this package, so its results and messages are part of the replicated
 * state and must not change. It uses no parser, no clock and no time zone rules.
 */
@NullMarked
package io.nextval.sql.model;

import org.jspecify.annotations.NullMarked;
