/**
 * The views of the catalog, one row each in {@code CatalogView}: schema, columns, and what has to
 * be read to fill them. {@code CatalogRows}, {@code UserRows} and {@code PgRows} make their rows
 * from what was read for a run.
 *
 * <p>Tools and drivers read PostgreSQL's own tables, so {@code pg_catalog} has its columns in its
 * order, and the oid of a sequence is the sequence's id.
 *
 * <p>These classes decide who sees what: the standard's views list the sequences that the user has
 * a privilege on, the value handed out last is NULL for whoever may not read it, and a password's
 * verifier is in no view. Names, order and types of the columns are what tools rely on.
 */
@NullMarked
package io.nextval.server.query.view;

import org.jspecify.annotations.NullMarked;
