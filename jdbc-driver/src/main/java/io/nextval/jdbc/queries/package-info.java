/** Runs SQL on any JDBC connection, for the driver's integrations and for the commands. */
@NullMarked
package io.nextval.jdbc.queries;

import org.jspecify.annotations.NullMarked;
