package io.nextval.jdbc.values;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;

/** What texts can be sent, and which are times. Stateless. */
public final class Texts {
    /** {@code 2024-01-31 12:00:00.5+01}, also with T, without time or without zone. */
    private static final DateTimeFormatter READ =
            new DateTimeFormatterBuilder()
                    .appendPattern("uuuu-MM-dd[[' ']['T']HH:mm[:ss]")
                    .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                    .appendPattern("[ ][XXX][X]]")
                    .toFormatter(java.util.Locale.ROOT)
                    .withResolverStyle(ResolverStyle.STRICT);

    private Texts() {}

    /** Whether the protocol can carry the text. */
    public static boolean isSendable(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }

    /** Null for what is no time. */
    static @Nullable Instant instant(String text, ZoneId zone) {
        try {
            // Not parseBest, which throws an exception for each form that does not fit.
            TemporalAccessor read = READ.parse(text.trim());
            if (read.isSupported(ChronoField.OFFSET_SECONDS)) {
                return OffsetDateTime.from(read).toInstant();
            }
            LocalDateTime local =
                    read.isSupported(ChronoField.HOUR_OF_DAY)
                            ? LocalDateTime.from(read)
                            : LocalDate.from(read).atStartOfDay();
            return local.atZone(zone).withLaterOffsetAtOverlap().toInstant();
        } catch (DateTimeException e) {
            return null;
        }
    }
}
