/**
 * Reads the table of sequences without changing it: one counter, the text of a number, listings,
 * and the scans for growth and memory.
 */
@NullMarked
package io.nextval.server.state.sequences.reads;

import org.jspecify.annotations.NullMarked;
