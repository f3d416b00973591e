/** MariaDB servers for tests; the sources are shared by the modules that start one. */
@NullMarked
package io.nextval.mariadb;

import org.jspecify.annotations.NullMarked;
