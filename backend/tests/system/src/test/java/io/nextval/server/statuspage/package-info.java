/** The web page, in a real browser. */
@NullMarked
package io.nextval.server.statuspage;

import org.jspecify.annotations.NullMarked;
