/** What {@code nextval status} shows, without a cluster. */
@NullMarked
package io.nextval.server.cli.status;

import org.jspecify.annotations.NullMarked;
