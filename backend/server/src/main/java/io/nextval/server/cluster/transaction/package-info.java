/** The coordinator of cross-group transactions (two-phase commit). */
@NullMarked
package io.nextval.server.cluster.transaction;

import org.jspecify.annotations.NullMarked;
