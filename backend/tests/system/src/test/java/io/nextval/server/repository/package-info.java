/** Checks of the repository itself: the parts of CI, its scripts, and the planted bugs. */
@NullMarked
package io.nextval.server.repository;

import org.jspecify.annotations.NullMarked;
