/** Reads golden files of SQL statements and runs them against Nextval or PostgreSQL. */
@NullMarked
package io.nextval.testkit.golden;

import org.jspecify.annotations.NullMarked;
