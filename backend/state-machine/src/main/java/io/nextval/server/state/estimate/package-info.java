/** Estimates of how many numbers a sequence has left, and for how long. Not part of the state. */
@NullMarked
package io.nextval.server.state.estimate;

import org.jspecify.annotations.NullMarked;
