/** Entities outside the package that the tests' application scans. */
@NullMarked
package io.nextval.globalids;

import org.jspecify.annotations.NullMarked;
