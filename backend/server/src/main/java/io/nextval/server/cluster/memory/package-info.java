/** Derives the memory budget from the smallest heap and divides it among the groups. */
@NullMarked
package io.nextval.server.cluster.memory;

import org.jspecify.annotations.NullMarked;
