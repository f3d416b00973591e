/** Runs and checks the commands on the manual's pages about operating a cluster. */
@NullMarked
package io.nextval.server.manual;

import org.jspecify.annotations.NullMarked;
