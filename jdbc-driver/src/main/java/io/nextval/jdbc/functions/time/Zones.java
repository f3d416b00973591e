package io.nextval.jdbc.functions.time;

import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.wire.IntervalValue;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Time zones by the names that PostgreSQL has for them. */
public final class Zones {
    /** Ends the hint for an unknown zone, since IANA adds names and Java's list follows later. */
    public static final String IF_NEW =
            "; if the name is correct, update Java to get newer time zone data";

    /** As in POSIX and PostgreSQL, an offset in a name counts west of Greenwich. */
    private static final Pattern POSIX =
            Pattern.compile("(?:utc|gmt)?([+-]?)(\\d{1,2})(?::(\\d\\d))?");

    /** Abbreviations are fixed offsets in hours, whatever the season. */
    private static final String ABBREVIATIONS =
            "z 0, utc 0, gmt 0, wet 0, bst 1, cet 1, cest 2, met 1, mest 2, eet 2, eest 3, jst 9, kst 9,"
                    + " aest 10, aedt 11, est -5, edt -4, cst -6, cdt -5, mst -7, mdt -6, pst -8, pdt -7, hst -10";

    private static final Map<String, ZoneId> NAMED = new ConcurrentHashMap<>();
    private static final Map<String, String> IDS = new HashMap<>();

    static {
        for (String id : ZoneId.getAvailableZoneIds()) {
            IDS.put(id.toLowerCase(Locale.ROOT), id);
        }
        for (String entry : ABBREVIATIONS.split(", ", -1)) {
            String[] parts = entry.split(" ", -1);
            NAMED.put(parts[0], ZoneOffset.ofHours(Integer.parseInt(parts[1])));
        }
    }

    private Zones() {}

    /** Returns the zone of a name in any case; throws 22023 if there is none. */
    static ZoneId of(String name) {
        ZoneId zone = find(name);
        if (zone == null) {
            throw new ValueException(
                    ValueException.INVALID_PARAMETER_VALUE,
                    "time zone " + TimeErrors.quoted(name) + " not recognized",
                    "write a name such as UTC or Europe/Berlin" + IF_NEW);
        }
        return zone;
    }

    /** Returns the zone of a name in any case, or null. */
    public static @Nullable ZoneId find(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        String id = IDS.get(lower);
        ZoneId named =
                id == null ? NAMED.get(lower) : NAMED.computeIfAbsent(lower, key -> ZoneId.of(id));
        Matcher posix = POSIX.matcher(lower);
        if (named != null || !posix.matches()) {
            return named;
        }
        int minutes = posix.group(3) == null ? 0 : Integer.parseInt(posix.group(3));
        int seconds = (Integer.parseInt(posix.group(2)) * 60 + minutes) * 60;
        return minutes > 59 || seconds > ZoneOffset.MAX.getTotalSeconds()
                ? null
                : ZoneOffset.ofTotalSeconds(posix.group(1).equals("-") ? seconds : -seconds);
    }

    /** Returns the zone that lies an interval east of Greenwich. */
    static ZoneId of(IntervalValue offset) {
        long seconds = offset.micros() / 1_000_000;
        if (offset.months() != 0
                || offset.days() != 0
                || Math.abs(seconds) > ZoneOffset.MAX.getTotalSeconds()) {
            throw new ValueException(
                    ValueException.INVALID_PARAMETER_VALUE,
                    "interval time zone \""
                            + offset
                            + "\" must be at most 18 hours, without months or days");
        }
        return ZoneOffset.ofTotalSeconds((int) seconds);
    }

    /**
     * Returns when a zone's clocks show a time. As in PostgreSQL, a time that daylight saving skips
     * has the offset before the change, and a time that comes twice has the offset after it.
     */
    static Instant instant(LocalDateTime local, ZoneId zone) {
        return local.atZone(zone).withLaterOffsetAtOverlap().toInstant();
    }
}
