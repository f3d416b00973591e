/** Tests of what a node records. */
@NullMarked
package io.nextval.server.monitoring.instruments;

import org.jspecify.annotations.NullMarked;
