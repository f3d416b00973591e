/**
 * Makes Liquibase recognize {@code jdbc:nextval:…} URLs. By itself, Liquibase infers the driver
 * class only for the databases that it knows.
 *
 * <p>{@link NextvalDatabase} supplies only the driver class; Liquibase detects the database type
 * from the connection. With a wrapping URL it finds the application's database. With a cluster URL
 * there are no tables, and the driver's error suggests a wrapping URL.
 *
 * <p>Liquibase finds the class through its service file. No other package uses this one, so the
 * driver works without Liquibase.
 */
@NullMarked
package io.nextval.liquibase;

import org.jspecify.annotations.NullMarked;
