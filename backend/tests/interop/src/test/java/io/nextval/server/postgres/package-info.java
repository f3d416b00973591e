/** The PostgreSQL server that the tests of this module share. */
@NullMarked
package io.nextval.server.postgres;

import org.jspecify.annotations.NullMarked;
