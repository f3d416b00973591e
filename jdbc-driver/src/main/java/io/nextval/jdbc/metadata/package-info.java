/**
 * The driver's implementation of {@link java.sql.DatabaseMetaData}.
 *
 * <p>{@link NextvalDatabaseMetaData} inherits its methods from several classes: constants ({@code
 * MetaDataFeatures}, {@code MetaDataLimits}), results that are always empty ({@code
 * EmptyMetaData}), and results that come from the server ({@code MetaDataCatalog}, which runs paged
 * catalog queries through {@code CatalogSearch}).
 *
 * <p>Take care when changing the constants. Connection pools, migration tools and ORMs choose their
 * SQL by them, and some fail on a value that is correct but unusual. Migration tools, which need
 * tables, read the metadata first; {@code MigrationTools} then tells their users which URL to use
 * instead.
 */
@NullMarked
package io.nextval.jdbc.metadata;

import org.jspecify.annotations.NullMarked;
