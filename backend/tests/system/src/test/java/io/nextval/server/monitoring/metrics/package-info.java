@NullMarked
package io.nextval.server.monitoring.metrics;

import org.jspecify.annotations.NullMarked;
