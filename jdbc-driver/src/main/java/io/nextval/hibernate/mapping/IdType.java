package io.nextval.hibernate.mapping;

import io.nextval.numbering.SequenceName;

import org.hibernate.HibernateException;
import org.hibernate.MappingException;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;

/** The classes that an id, or another number, may have. */
public enum IdType {
    LONG(Long.MIN_VALUE, Long.MAX_VALUE),
    INTEGER(Integer.MIN_VALUE, Integer.MAX_VALUE),
    SHORT(Short.MIN_VALUE, Short.MAX_VALUE),
    BIG_INTEGER(Long.MIN_VALUE, Long.MAX_VALUE),
    BIG_DECIMAL(Long.MIN_VALUE, Long.MAX_VALUE),
    STRING(Long.MIN_VALUE, Long.MAX_VALUE);

    private final long least;
    private final long greatest;

    IdType(long least, long greatest) {
        this.least = least;
        this.greatest = greatest;
    }

    /**
     * Returns the type for the class that Hibernate gives for {@code what}, an id or a number, of
     * {@code where}.
     */
    public static IdType of(Class<?> type, String what, String where) {
        return switch (type.getName()) {
            case "long", "java.lang.Long" -> LONG;
            case "int", "java.lang.Integer" -> INTEGER;
            case "short", "java.lang.Short" -> SHORT;
            case "java.math.BigInteger" -> BIG_INTEGER;
            case "java.math.BigDecimal" -> BIG_DECIMAL;
            case "java.lang.String" -> STRING;
            default ->
                    throw new MappingException(
                            where
                                    + ": @NextvalSequence cannot generate "
                                    + what
                                    + " of type "
                                    + type.getName()
                                    + "; the supported types are long, int, short, BigInteger,"
                                    + " BigDecimal and String");
        };
    }

    /** The number in an attribute's value; null if it has none of 64 bits. */
    public static @Nullable Long number(Object value) {
        try {
            return new BigDecimal(value.toString().strip()).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            return null;
        }
    }

    public boolean holds(long value) {
        return value >= least && value <= greatest;
    }

    /** The value as such an id. */
    public Object id(long value, SequenceName sequence) {
        if (!holds(value)) {
            throw new HibernateException(
                    "the value "
                            + value
                            + " of sequence "
                            + sequence
                            + " is outside the range of the attribute, "
                            + least
                            + " to "
                            + greatest
                            + "; change its type to Long");
        }
        return switch (this) {
            case LONG -> value;
            case INTEGER -> (int) value;
            case SHORT -> (short) value;
            case BIG_INTEGER -> BigInteger.valueOf(value);
            case BIG_DECIMAL -> BigDecimal.valueOf(value);
            case STRING -> Long.toString(value);
        };
    }
}
