/**
 * Runs Error Prone and NullAway after the build, so that the tests need not wait for them. As
 * plugins of Maven's compiler they would also be loaded again for each module, and never be
 * optimized.
 */
@NullMarked
package io.nextval.lint;

import org.jspecify.annotations.NullMarked;
