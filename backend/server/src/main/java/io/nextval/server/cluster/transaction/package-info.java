/**
 * The coordinator of cross-group transactions (two-phase commit), which the code calls tasks. The
 * catalog's log holds each task and its decision, so any leader of the catalog can complete it.
 */
@NullMarked
package io.nextval.server.cluster.transaction;

import org.jspecify.annotations.NullMarked;
