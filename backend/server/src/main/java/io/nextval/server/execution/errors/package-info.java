/** Builds the errors and hints that clients receive. */
@NullMarked
package io.nextval.server.execution.errors;

import org.jspecify.annotations.NullMarked;
