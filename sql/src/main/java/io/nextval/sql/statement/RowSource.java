package io.nextval.sql.statement;

/** Where the rows of a {@link Select} come from. */
public sealed interface RowSource {

    /** One row, of a query without FROM. */
    record SingleRow() implements RowSource {}

    /**
     * One row with {@code LIMIT ?}: none if the parameter is 0.
     *
     * @param parameter from 1
     */
    record LimitedRow(int parameter) implements RowSource {}

    /**
     * {@code FROM generate_series(from, to)}: to − from + 1 rows, none if to is below from.
     *
     * @param from first number, an integer {@link Expression.Literal} or a parameter
     * @param to last number, likewise
     */
    record Series(Expression from, Expression to) implements RowSource {}
}
