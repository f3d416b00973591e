/** Sequences with CACHE: the blocks that drivers hold, and how the owner's changes affect them. */
@NullMarked
package io.nextval.server.cache;

import org.jspecify.annotations.NullMarked;
