/** Queries of dates, compared with a real PostgreSQL. */
@NullMarked
package io.nextval.server.dates;

import org.jspecify.annotations.NullMarked;
