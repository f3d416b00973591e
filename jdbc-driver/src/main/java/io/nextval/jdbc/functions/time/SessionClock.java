package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.ValueException;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.function.Supplier;

/**
 * The time zone of a session, and the time at which its statement began.
 *
 * @param start returns the same instant for every call, or throws {@link ValueException} where the
 *     result must not depend on the current time
 */
public record SessionClock(ZoneId zone, Supplier<Instant> start) {
    public SessionClock(ZoneId zone, Instant now) {
        this(zone, () -> now);
    }

    public Instant now() {
        return start.get();
    }

    /** Returns the date and time that the zone's clocks show. */
    public LocalDateTime local(Instant instant) {
        return LocalDateTime.ofInstant(instant, zone);
    }

    Instant instant(LocalDateTime local) {
        return Zones.instant(local, zone);
    }
}
