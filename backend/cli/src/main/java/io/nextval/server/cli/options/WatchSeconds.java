package io.nextval.server.cli.options;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.math.BigDecimal;
import java.time.Duration;

/** Parses the refresh interval of {@code status --watch}, from half a second to one day. */
public final class WatchSeconds implements ITypeConverter<Duration> {
    private static final long MILLIS_MIN = 500;
    private static final long MILLIS_MAX = 86_400_000;

    @Override
    public Duration convert(String value) {
        try {
            long millis = new BigDecimal(value).movePointRight(3).longValueExact();
            if (millis >= MILLIS_MIN && millis <= MILLIS_MAX) {
                return Duration.ofMillis(millis);
            }
        } catch (ArithmeticException | NumberFormatException e) {
            throw refused(value);
        }
        throw refused(value);
    }

    private static TypeConversionException refused(String value) {
        return new TypeConversionException("'" + value + "' is not between 0.5 and 86400 seconds");
    }
}
