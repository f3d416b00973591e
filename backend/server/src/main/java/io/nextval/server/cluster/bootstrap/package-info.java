/** How a node bootstraps a cluster, joins one, or proves that its data is current. */
@NullMarked
package io.nextval.server.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
