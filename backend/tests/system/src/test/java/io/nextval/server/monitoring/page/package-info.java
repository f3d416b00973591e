/** The web page, in a real browser. */
@NullMarked
package io.nextval.server.monitoring.page;

import org.jspecify.annotations.NullMarked;
