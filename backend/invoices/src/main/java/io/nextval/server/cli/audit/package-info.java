/** {@code nextval audit}: reads the accounts of a sequence, and reports them. */
@NullMarked
package io.nextval.server.cli.audit;

import org.jspecify.annotations.NullMarked;
