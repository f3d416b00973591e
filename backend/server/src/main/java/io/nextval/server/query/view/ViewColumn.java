package io.nextval.server.query.view;

/**
 * A column of a view.
 *
 * @param name column name
 * @param typeName short type name, such as {@code int8}
 */
public record ViewColumn(String name, String typeName) {}
