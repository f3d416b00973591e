/**
 * All access to the non-public members of Apache Ratis, and the start-up check that the Ratis on
 * the class path has them. {@code docs/internals/raft.md} explains why each one is needed.
 */
@NullMarked
package io.nextval.server.consensus.internals;

import org.jspecify.annotations.NullMarked;
