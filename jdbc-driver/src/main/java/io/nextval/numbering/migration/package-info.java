/**
 * Reads the keys that releases up to 0.8.0 have inferred for rows without a key column. Internal.
 * Nothing draws with such a key any more, but accounts keep them.
 */
@NullMarked
package io.nextval.numbering.migration;

import org.jspecify.annotations.NullMarked;
