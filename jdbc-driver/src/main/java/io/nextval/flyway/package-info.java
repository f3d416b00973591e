/**
 * Makes Flyway recognize {@code jdbc:nextval:…} URLs. Flyway accepts only URLs that one of its
 * database types handles.
 *
 * <p>Flyway finds {@link NextvalDatabaseType} through its service file, takes the driver class from
 * it, and detects the database type from the connection. With a wrapping URL it finds the
 * application's database. With a cluster URL there are no tables, and the driver's error suggests a
 * wrapping URL.
 *
 * <p>Flyway instantiates every class in such service files, whichever database it migrates, and
 * fails if one cannot be loaded. The class must therefore load in every Flyway version that reads
 * these files (8.1 and later). It implements only the mandatory methods, which are the same in all
 * those versions, and has no constructor or field with a Flyway type. No other package uses this
 * one, so the driver works without Flyway.
 */
@NullMarked
package io.nextval.flyway;

import org.jspecify.annotations.NullMarked;
