/**
 * What only the database can say, asked over the application's own connection: who it is, which
 * sequence belongs to a column, which functions return several rows, and which of its sequences
 * have listed names.
 *
 * <p>In: the connection of the database's driver, not the application's proxy. Out: plain answers.
 *
 * <p>What is dangerous: a query that fails ends a transaction in PostgreSQL, so that whoever asks
 * amid the application's work asks only what cannot fail or is the application's own mistake. What
 * is asked at the start must not keep anybody from connecting: if it fails or takes long, nothing
 * is said.
 */
@NullMarked
package io.nextval.routing.database;

import org.jspecify.annotations.NullMarked;
