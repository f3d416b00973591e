/** Tests of {@code nextval audit}, and of restores that read the same tables. */
@NullMarked
package io.nextval.server.cli.audit;

import org.jspecify.annotations.NullMarked;
