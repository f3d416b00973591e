/** What the nodes do right now, gathered on one of them. */
@NullMarked
package io.nextval.server.monitoring.clusterstatus;

import org.jspecify.annotations.NullMarked;
