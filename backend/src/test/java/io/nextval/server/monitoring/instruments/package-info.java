/** What a node shows of itself. */
@NullMarked
package io.nextval.server.monitoring.instruments;

import org.jspecify.annotations.NullMarked;
