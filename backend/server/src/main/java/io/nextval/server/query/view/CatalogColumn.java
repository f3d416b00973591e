package io.nextval.server.query.view;

/**
 * A column of a view.
 *
 * @param name its label
 * @param typeName our short name of its type
 */
public record CatalogColumn(String name, String typeName) {}
