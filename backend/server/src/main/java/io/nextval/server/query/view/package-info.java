/**
 * The system views. {@code CatalogView} has one constant per view, with its schema, its columns and
 * the data that it needs. {@code CatalogRows}, {@code UserRows} and {@code PgRows} produce the rows
 * from the {@code QueryData} of an execution.
 *
 * <p>Tools and drivers depend on the names, order and types of the columns. The tables of {@code
 * pg_catalog} therefore have PostgreSQL's columns in PostgreSQL's order. The OID of a sequence is
 * its id.
 *
 * <p>These classes enforce visibility. The standard views list only the sequences on which the user
 * has a privilege, the last value is NULL for a user who may not read it, and no view exposes a
 * password verifier.
 */
@NullMarked
package io.nextval.server.query.view;

import org.jspecify.annotations.NullMarked;
