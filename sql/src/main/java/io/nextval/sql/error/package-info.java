/**
 * The errors of a statement: the module's one exception, its SQLSTATEs, common messages, the limits
 * that a statement can exceed, and the distance by which a hint finds the intended word.
 */
@NullMarked
package io.nextval.sql.error;

import org.jspecify.annotations.NullMarked;
