package io.nextval.server.cli.importing;

import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceDefinition;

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
        if (shown(here.numbering()).equals(shown(source.numbering()))
                && !here.numbering().numbersLike(source.numbering())) {
            return here.numbering().lacksSecret() || source.numbering().lacksSecret()
                    ? "only its owner or a superuser can compare the secrets of its FORMAT"
                    : "it has another SECRET in the cluster than in the source. Leave it out with --exclude, or rename it in the cluster. Drop it there only if it has issued no number";
        }
        return here.numbering().numbersLike(source.numbering())
                ? null
                : "it has "
                        + shown(here.numbering())
                        + " in the cluster and "
                        + shown(source.numbering())
                        + " in the source. Make them equal with ALTER SEQUENCE, or leave it out with --exclude. Drop it in the cluster only if it has issued no number there";
    }

    private static String shown(Numbering numbering) {
        Numbering withoutZone =
                new Numbering(
                        numbering.series(),
                        numbering.per(),
                        numbering.startMonth(),
                        numbering.startDay(),
                        "",
                        numbering.format(),
                        numbering.changes(),
                        Secret.NONE,
                        numbering.datesInOrder());
        return withoutZone.isNone()
                ? "no SERIES, PER or FORMAT"
                : NumberingOptions.of(withoutZone).toSql().strip();
    }
}
