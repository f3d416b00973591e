package io.nextval.server.cli.ids;

import io.nextval.server.cli.tables.SettingsFile.Line;
import io.nextval.server.text.NameFilter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The patterns and exclusions of one database in an id file. They select among the sequences that a
 * column owns, by the name of the sequence or of its table. Immutable.
 *
 * @param line the first line of {@code sequences}
 */
record SequencePatterns(Line line, NameFilter included, Predicate<String> excluded) {
    private static final Pattern GLOB = Pattern.compile("[^\\s.\"'`]++(\\.[^\\s.\"'`]++)?");

    static SequencePatterns of(List<Line> includes, List<Line> excludes) {
        return new SequencePatterns(
                includes.get(0),
                new NameFilter(globs(includes), List.of()),
                new NameFilter(List.of(), globs(excludes)).negate());
    }

    private static List<String> globs(List<Line> lines) {
        List<String> globs = new ArrayList<>();
        for (Line line : lines) {
            for (String glob : line.value().split("\\s*,\\s*", -1)) {
                if (!GLOB.matcher(glob).matches()) {
                    throw line.refusal(
                            "bad value for %s: write NAME or SCHEMA.NAME without quotes, with commas between several, as in invoices, audit.*; * matches any text, and ? any character"
                                    .formatted(line.key()));
                }
                globs.add(glob.contains(".") ? glob : "*." + glob);
            }
        }
        return globs;
    }

    boolean select(LocalSequence sequence) {
        LocalColumn owner = sequence.owner();
        if (owner == null) {
            return false;
        }
        // A sequence is always in the schema of the table that owns it.
        List<String> names =
                List.of(
                        owner.schema() + '.' + sequence.name().name(),
                        owner.schema() + '.' + owner.table());
        return names.stream().anyMatch(included) && names.stream().noneMatch(excluded);
    }
}
