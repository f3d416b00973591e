package io.nextval.server.cli.importing;

import io.nextval.sql.Numbering;
import io.nextval.sql.NumberingOptions;
import io.nextval.sql.SequenceDefinition;

import org.jspecify.annotations.Nullable;

/** Tells whether an existing sequence numbers documents as that of the source does. Stateless. */
final class NumberingConflict {
    private NumberingConflict() {}

    /**
     * Why the source's positions mean something else in the cluster; null if they do not.
     *
     * @param here null if the cluster has no such sequence
     * @param source null if it is not a Nextval sequence
     */
    static @Nullable String between(
            @Nullable SequenceDefinition here, @Nullable SequenceDefinition source) {
        if (here == null) {
            return null;
        } else if (source == null) {
            return here.numbering().hasCounters()
                    ? "it has series or periods in the cluster; set its counters with ALTER SEQUENCE … ADVANCE COUNTERS"
                    : null;
        }
        return here.numbering().numbersLike(source.numbering())
                ? null
                : "it has "
                        + shown(here.numbering())
                        + " in the cluster and "
                        + shown(source.numbering())
                        + " in the source. Leave it out with --exclude, or drop it in the cluster";
    }

    private static String shown(Numbering numbering) {
        Numbering withoutZone =
                new Numbering(
                        numbering.series(),
                        numbering.per(),
                        numbering.startMonth(),
                        "",
                        numbering.format());
        return withoutZone.isNone()
                ? "no SERIES, PER or FORMAT"
                : NumberingOptions.of(withoutZone).toSql().strip();
    }
}
