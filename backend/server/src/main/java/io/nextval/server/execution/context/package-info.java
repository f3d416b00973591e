/** The user and the schemas with which a statement is planned. */
@NullMarked
package io.nextval.server.execution.context;

import org.jspecify.annotations.NullMarked;
