/**
 * Makes {@code jdbc:nextval:…} known to Flyway, which takes only URLs that one of its database
 * types handles. Flyway finds the one of this package by its service file, gets the driver's name
 * from it, and asks the connection for the rest: behind a wrapping URL it finds the application's
 * database, behind a plain one a cluster without tables, whose driver names the wrapping URL.
 *
 * <p>What is dangerous: Flyway makes everything that is in service files of that name, whatever
 * database is migrated, and fails if one of them cannot be loaded. The class must load with each
 * version of Flyway that has such files, from 8.1 on. So it has nothing but what every database
 * type must have, which is the same in all of them, and no constructor or field with a type of
 * Flyway's. Nothing else in the driver uses this package, so that it works without Flyway.
 */
@NullMarked
package io.nextval.flyway;

import org.jspecify.annotations.NullMarked;
