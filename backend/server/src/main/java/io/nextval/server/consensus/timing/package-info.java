/**
 * Records when the entries of a group's log were fsynced and committed, to tell where a slow call
 * spent its time. Ratis loads {@code RatisTimers} as its metrics registry.
 */
@NullMarked
package io.nextval.server.consensus.timing;

import org.jspecify.annotations.NullMarked;
