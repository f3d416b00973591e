package io.nextval.jdbc.functions.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/** Arithmetic with PostgreSQL's errors: nothing overflows silently, nothing is divided by 0. */
public final class Arithmetic {
    /** Most digits of a numeric, before and after the point; more is 22003. */
    public static final int DIGITS_MAX = 10_000;

    private static final int SIGNIFICANT_DIGITS_MIN = 16;
    private static final int DIGITS_PER_GROUP = 4;

    /** The operators with two operands. */
    public enum Operator {
        PLUS,
        MINUS,
        TIMES,
        DIVIDE,
        MOD
    }

    private Arithmetic() {}

    /** Computes {@code left op right} in one of our number types. */
    public static Object binary(Operator kind, Object left, Object right, String typeName) {
        if (typeName.equals("float8")) {
            return real(kind, ((Number) left).doubleValue(), ((Number) right).doubleValue());
        }
        if (left instanceof Long a && right instanceof Long b && !typeName.equals("numeric")) {
            return inRange(integer(kind, a, b), typeName);
        }
        return checked(decimal(kind, ValueCasts.decimal(left), ValueCasts.decimal(right)));
    }

    public static Object negate(Object value, String typeName) {
        if (value instanceof Long number) {
            return inRange(integer(Operator.MINUS, 0, number), typeName);
        }
        return value instanceof BigDecimal number ? number.negate() : -(Double) value;
    }

    /** Returns the value if its type can hold it. */
    static Long inRange(long value, String typeName) {
        boolean fits =
                switch (typeName) {
                    case "int2" -> value == (short) value;
                    case "int4" -> value == (int) value;
                    default -> true;
                };
        if (!fits) {
            throw ValueCasts.outOfRange(typeName);
        }
        return value;
    }

    private static long integer(Operator kind, long a, long b) {
        try {
            return switch (kind) {
                case PLUS -> Math.addExact(a, b);
                case MINUS -> Math.subtractExact(a, b);
                case TIMES -> Math.multiplyExact(a, b);
                case DIVIDE -> {
                    if (b == 0) {
                        throw divisionByZero();
                    }
                    yield b == -1 ? Math.negateExact(a) : a / b;
                }
                case MOD -> {
                    if (b == 0) {
                        throw divisionByZero();
                    }
                    yield b == -1 ? 0 : a % b;
                }
            };
        } catch (ArithmeticException e) {
            ValueException overflow = ValueCasts.outOfRange("int8");
            overflow.addSuppressed(e);
            throw overflow;
        }
    }

    private static double real(Operator kind, double a, double b) {
        if ((kind == Operator.DIVIDE || kind == Operator.MOD) && b == 0 && !Double.isNaN(a)) {
            throw divisionByZero();
        }
        double result =
                switch (kind) {
                    case PLUS -> a + b;
                    case MINUS -> a - b;
                    case TIMES -> a * b;
                    case DIVIDE -> a / b;
                    case MOD -> a % b;
                };
        if (Double.isInfinite(result) && !Double.isInfinite(a) && !Double.isInfinite(b)) {
            throw new ValueException(
                    ValueException.NUMBER_OUT_OF_RANGE, "value out of range: overflow");
        }
        boolean scaled = kind == Operator.TIMES || kind == Operator.DIVIDE;
        if (scaled && result == 0 && a != 0 && b != 0 && !Double.isInfinite(b)) {
            throw new ValueException(
                    ValueException.NUMBER_OUT_OF_RANGE, "value out of range: underflow");
        }
        return result;
    }

    private static BigDecimal decimal(Operator kind, BigDecimal a, BigDecimal b) {
        return switch (kind) {
            case PLUS -> a.add(b);
            case MINUS -> a.subtract(b);
            case TIMES -> ValueCasts.plain(a).multiply(ValueCasts.plain(b));
            case DIVIDE -> divide(a, b);
            case MOD -> {
                if (b.signum() == 0) {
                    throw divisionByZero();
                }
                yield a.remainder(b)
                        .setScale(
                                Math.max(0, Math.max(a.scale(), b.scale())),
                                RoundingMode.UNNECESSARY);
            }
        };
    }

    /**
     * Divides with as many digits as PostgreSQL gives: at least 16 significant ones, counted in
     * groups of four, and no fewer after the decimal point than either operand has.
     */
    public static BigDecimal divide(BigDecimal a, BigDecimal b) {
        if (b.signum() == 0) {
            throw divisionByZero();
        }
        int weight = weight(a) - weight(b);
        if (firstGroup(a).compareTo(firstGroup(b)) <= 0) {
            weight--;
        }
        int scale = SIGNIFICANT_DIGITS_MIN - weight * DIGITS_PER_GROUP;
        scale = Math.max(Math.max(scale, 0), Math.max(a.scale(), b.scale()));
        return a.divide(b, Math.min(scale, DIGITS_MAX), RoundingMode.HALF_UP);
    }

    /** The power of 10,000 of a number's first group of digits. */
    private static int weight(BigDecimal number) {
        return number.signum() == 0
                ? 0
                : Math.floorDiv(number.precision() - number.scale() - 1, DIGITS_PER_GROUP);
    }

    private static BigInteger firstGroup(BigDecimal number) {
        return number.abs().movePointLeft(weight(number) * DIGITS_PER_GROUP).toBigInteger();
    }

    /** Returns the number if it has no more digits than are supported. */
    public static BigDecimal checked(BigDecimal number) {
        if (Math.abs((long) number.scale()) > DIGITS_MAX || number.precision() > DIGITS_MAX) {
            throw new ValueException(
                    ValueException.NUMBER_OUT_OF_RANGE,
                    "value overflows numeric format",
                    "numbers may have " + DIGITS_MAX + " digits");
        }
        return number;
    }

    public static ValueException divisionByZero() {
        return new ValueException(ValueException.DIVISION_BY_ZERO, "division by zero");
    }
}
