package io.nextval.server.cli.backup.position;

import io.nextval.server.config.StartupException;
import io.nextval.server.text.PlainText;
import io.nextval.sql.model.QualifiedName;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Collects the sequences whose margin the user must choose, so that one refusal names them all. One
 * thread.
 *
 * <p>Only ids have a default margin, because only they can skip so far that a burst does not
 * matter. People read all other numbers, so their margin must be small, and a rate does not show
 * how small is safe. The same holds for ids with a small range, and a default that would use up a
 * sequence is no safe choice either.
 */
public final class MissingMargins {
    private static final int SHARES_OF_32_BITS = 10;

    private static final int NAMED_MAX = 20;
    private static final long SUGGESTION_MIN = 10_000;

    /** A hundredth of such a range is no more than the least margin. */
    private static final long SMALL_RANGE = 100_000;

    private record Missing(QualifiedName name, long suggestion, long left, String cause) {}

    private final List<Missing> numbers = new ArrayList<>();

    /** Those that {@link MarginRule#NUMBERS} may not cover, so that each needs its own option. */
    private final List<Missing> named = new ArrayList<>();

    private final Set<QualifiedName> withRanges = new LinkedHashSet<>();

    /** Those with ranges that need a margin as soon as a database turns out to be missing. */
    private final List<QualifiedName> recorded = new ArrayList<>();

    private boolean lacksDatabase;

    /** Notes a sequence with ranges. They grow, so no margin can be suggested. */
    public void addRanged(QualifiedName name) {
        withRanges.add(name);
    }

    /**
     * Notes a sequence of which the id file shows a range. A database that its mark misses may hold
     * ranges of the others too, also of those that are newer than the backup.
     */
    public void addRecorded(QualifiedName name, boolean hasMargin, boolean missesDatabase) {
        lacksDatabase |= missesDatabase;
        if (!hasMargin) {
            recorded.add(name);
        }
        if (lacksDatabase) {
            withRanges.addAll(recorded);
            recorded.clear();
        }
    }

    /**
     * Notes a sequence whose ranges the id file shows, if its default margin would take much of
     * what fits into 32 bits. Its rate counts each range as issued, and cannot tell those from the
     * draws of programs, which only the margin covers.
     */
    public void checkRanged(QualifiedName name, MarginRule.Known known, Margin margin) {
        long left = (Integer.MAX_VALUE - known.position()) / known.definition().increment();
        long distance = MarginRule.fullDistance(known.definition());
        if (margin.basis() != Margin.Basis.CHOICE
                && margin.values() > known.least()
                && left > 0
                && margin.values() > Math.max(distance, left / SHARES_OF_32_BITS)) {
            named.add(
                    new Missing(
                            name,
                            distance,
                            left,
                            String.format(
                                    Locale.ROOT,
                                    "its rate includes its ranges, and would skip %,d values. Choose more only if programs may have drawn more from the cluster itself",
                                    margin.values())));
        }
    }

    /**
     * Notes a sequence, unless its margin is proven, chosen, or a default of ids that fits.
     *
     * @param hasStoredIds whether the margin follows the ids of an id file
     */
    public void check(
            QualifiedName name, MarginRule.Known known, Margin margin, boolean hasStoredIds) {
        long left = known.valuesLeft();
        if (margin.basis() == Margin.Basis.EVIDENCE
                || margin.basis() == Margin.Basis.CHOICE
                || margin.basis() == Margin.Basis.ELAPSED_TIME
                || left == 0) {
            return;
        }
        // The estimate grows until the user repeats the command, so the suggestion is larger.
        long doubled = PositionRule.sum(margin.values(), margin.values());
        long suggestion =
                Math.max(margin.values(), Math.min(Math.max(SUGGESTION_MIN, doubled), left / 2));
        if (margin.values() >= left) {
            named.add(
                    new Missing(
                            name,
                            left,
                            left,
                            String.format(
                                    Locale.ROOT,
                                    "it had %,d values left, and may have issued them all. This margin uses it up; choose a smaller one if you know that it issued fewer",
                                    left)));
        } else if (!known.isOfIds()) {
            numbers.add(new Missing(name, suggestion, left, cause(known)));
        } else if (left <= SMALL_RANGE
                && margin.isNarrow()
                && !hasStoredIds
                && known.least() <= MarginRule.VALUES_MIN) {
            named.add(
                    new Missing(
                            name,
                            suggestion,
                            left,
                            "its range is too small for the default of ids; an --id-file also helps"));
        }
    }

    private static String cause(MarginRule.Known known) {
        if (known.definition().accounts()) {
            return "it keeps accounts";
        } else if (known.definition().numbering().hasCounters()) {
            return "it has series or periods";
        }
        return known.hasKeys() ? "it has idempotency keys" : "it has a format";
    }

    /**
     * Refuses to go on if a margin is missing.
     *
     * @param lostRows whether documents cannot replace a margin
     */
    public void requireNone(boolean lostRows) {
        if (!isEmpty()) {
            throw StartupException.ofLines(
                    StartupException.EXIT_FAILURE, "nothing was written: " + refusal(lostRows));
        }
    }

    public boolean isEmpty() {
        return numbers.isEmpty() && named.isEmpty() && withRanges.isEmpty();
    }

    /** Returns the refusal of a command other than a restore, which cannot take these options. */
    public String referToRestore() {
        return "load this dump with nextval restore, because " + refusal(false);
    }

    private String refusal(boolean lostRows) {
        List<String> lines = new ArrayList<>();
        if (!withRanges.isEmpty()) {
            lines.add(
                    "databases hold ranges of these sequences, and it is unknown where the newest ones end. Add --id-file with the file of nextval ranges, which must list every database. If one is unreachable or gone, or has changed its address since the backup, also give each sequence a margin that exceeds the ranges that the file does not show; 0 for a dropped table:");
            withRanges.forEach(name -> lines.add(line(name.toSql(), "N", "it has ranges")));
            lines.add("See docs/incidents/restore.md#ranges");
        }
        if (!numbers.isEmpty() || !named.isEmpty()) {
            addSuggestions(lines, lostRows);
        }
        return String.join("\n", lines);
    }

    private void addSuggestions(List<String> lines, boolean lostRows) {
        lines.add(
                "it is unknown how many numbers these sequences have issued beyond their last known one. "
                        + (lostRows
                                ? "Add"
                                : "To continue without a gap, give their documents with --table-file or --documents. Otherwise add")
                        + " the following options. The values are suggestions: each must exceed what the sequence may have issued, or numbers repeat.");
        if (numbers.size() > NAMED_MAX) {
            long common = numbers.stream().mapToLong(Missing::suggestion).max().orElseThrow();
            numbers.stream()
                    .filter(each -> common > Math.max(each.suggestion(), each.left() / 2))
                    .forEach(each -> lines.add(line(each)));
            lines.add(
                    line(
                            "*",
                            String.valueOf(common),
                            String.format(
                                    Locale.ROOT,
                                    "for %,d sequences with accounts, keys, series, periods or a format, such as %s",
                                    numbers.size(),
                                    numbers.get(0).name().toSql())));
        } else {
            numbers.forEach(each -> lines.add(line(each)));
        }
        named.forEach(each -> lines.add(line(each)));
        lines.add("See docs/reference/disasters.md#the-margin");
    }

    private static String line(Missing missing) {
        return line(missing.name().toSql(), String.valueOf(missing.suggestion()), missing.cause());
    }

    private static String line(String name, String values, String cause) {
        String value = name + "=" + values;
        String word = name.matches("[\\w.]+") ? value : "'" + value.replace("'", "'\\''") + "'";
        return PlainText.oneLine("  --margin " + word + "    # " + cause);
    }
}
