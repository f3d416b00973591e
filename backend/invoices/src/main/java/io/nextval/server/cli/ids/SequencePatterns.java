package io.nextval.server.cli.ids;

import io.nextval.server.cli.tables.SettingsFile.Line;
import io.nextval.server.text.NameFilter;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The patterns and exclusions of one database in an id file. They select among the sequences that a
 * column owns, by the name of the sequence or of its table. Immutable.
 *
 * @param line the first line of {@code sequences}
 */
record SequencePatterns(
        Line line, NameFilter included, List<String> exclusions, Predicate<String> excluded) {
    private static final Pattern GLOB = Pattern.compile("[^\\s.\"'`]++(\\.[^\\s.\"'`]++)?");

    static SequencePatterns of(List<Line> includes, List<Line> excludes) {
        return new SequencePatterns(
                includes.get(0),
                new NameFilter(globs(includes), List.of()),
                globs(excludes),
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
        return sequence.owner() != null && match(sequence);
    }

    /** Whether they would select the sequence if a column owned it. */
    boolean match(LocalSequence sequence) {
        List<String> names = names(sequence);
        return names.stream().anyMatch(included) && names.stream().noneMatch(excluded);
    }

    /** Returns the exclusions that name one table, and whether each matches a sequence. */
    Map<String, Boolean> matches(List<LocalSequence> sequences) {
        Map<String, Boolean> matches = new HashMap<>();
        for (String glob : exclusions) {
            NameFilter filter = new NameFilter(List.of(glob), List.of());
            String name = glob.replaceFirst("^\\*\\.", "");
            if (!name.contains("*") && !name.contains("?")) {
                matches.put(
                        name,
                        sequences.stream().flatMap(each -> names(each).stream()).anyMatch(filter));
            }
        }
        return matches;
    }

    /** A sequence is always in the schema of the table that owns it. */
    private static List<String> names(LocalSequence sequence) {
        LocalColumn owner = sequence.owner();
        String schema = sequence.name().schema() + '.';
        String own = schema + sequence.name().name();
        return owner == null ? List.of(own) : List.of(own, schema + owner.table());
    }
}
