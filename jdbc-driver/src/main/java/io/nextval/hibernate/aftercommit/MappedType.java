package io.nextval.hibernate.aftercommit;

import io.nextval.numbering.sql.columns.ColumnType;

import org.hibernate.HibernateException;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.UnaryOperator;

/**
 * Converts the values of a column through its mapping. Immutable.
 *
 * @param read converts an attribute's value for the numbering
 * @param written does the reverse
 * @param assignment the item of a SET, with {@code ?} for the value; null for a plain column
 */
record MappedType(
        SessionFactoryImplementor factory,
        JdbcMapping mapping,
        UnaryOperator<Object> read,
        UnaryOperator<Object> written,
        @Nullable String assignment,
        boolean hasInstants)
        implements ColumnType {

    @Override
    public @Nullable Object read(ResultSet row, int index) throws SQLException {
        Object value =
                mapping.getJdbcValueExtractor().extract(row, index, factory.getWrapperOptions());
        Object converted = value == null ? null : mapping.convertToDomainValue(value);
        return converted == null ? null : read.apply(converted);
    }

    @Override
    @SuppressWarnings("unchecked") // Hibernate's binder has no type argument
    public void bind(PreparedStatement statement, int index, Object value) throws SQLException {
        try {
            mapping.getJdbcValueBinder()
                    .bind(
                            statement,
                            mapping.convertToRelationalValue(written.apply(value)),
                            index,
                            factory.getWrapperOptions());
        } catch (HibernateException e) {
            throw new SQLException(e.getMessage(), "22003", e);
        }
    }

    @Override
    public String assignment(String column, String value) {
        return assignment == null ? column + " = " + value : assignment.replace("?", value);
    }
}
