package io.nextval.jdbc.functions.time;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;

/** The time zone of a session, and the time at which its statement began. */
public record SessionClock(ZoneId zone, Instant now) {
    /** Returns the date and time that the zone's clocks show. */
    public LocalDateTime local(Instant instant) {
        return LocalDateTime.ofInstant(instant, zone);
    }

    Instant instant(LocalDateTime local) {
        return Zones.instant(local, zone);
    }
}
