/** Starts MySQL and MariaDB for tests. */
@NullMarked
package io.nextval.server.mysql;

import org.jspecify.annotations.NullMarked;
