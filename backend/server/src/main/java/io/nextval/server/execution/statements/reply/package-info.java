/**
 * What a statement yields: an {@code Outcome}, the program of a query, and the conversion of a
 * group's answer into the client's reply.
 */
@NullMarked
package io.nextval.server.execution.statements.reply;

import org.jspecify.annotations.NullMarked;
