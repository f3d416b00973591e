/** Plans and validates SET, RESET, SHOW and transaction statements. */
@NullMarked
package io.nextval.server.execution.session;

import org.jspecify.annotations.NullMarked;
