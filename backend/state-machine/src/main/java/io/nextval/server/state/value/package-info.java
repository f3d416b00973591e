/**
 * The values, answers and limits that all parts of the state share. It depends on no other package
 * of the state.
 */
@NullMarked
package io.nextval.server.state.value;

import org.jspecify.annotations.NullMarked;
