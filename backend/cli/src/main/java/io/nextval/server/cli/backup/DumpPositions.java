package io.nextval.server.cli.backup;

import io.nextval.server.cli.backup.live.DumpPages;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.position.Rate;
import io.nextval.server.state.value.Slots;
import io.nextval.server.text.TextFile;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The exact positions and the rates in a dump. Its statements include a margin, so that any way to
 * load them is safe; a restore takes that margin off again, and chooses its own.
 *
 * <p>A position is usually that of the statement less the margin in the first line. A block of
 * comments at the end of the dump has the other positions, such as those of id sequences, whose
 * margin is larger. It also has the rates and the ids. Only the last such block counts, and only if
 * the dump's header announces it, so a line inside a user's text cannot pass for a position.
 */
public final class DumpPositions {
    /** In the header, and again before the block. */
    static final String MARK = "-- Exact positions and rates are at the end of the dump.";

    /** In the header. Earlier dumps promise there that they load as a script or by an import. */
    static final String MAY_BE_REFUSED =
            "-- nextval import and nextval sql refuse it if its margin may be too small.";

    private static final String SEQUENCE = "-- Sequence: ";
    private static final String COUNTER = "-- Counter: ";
    private static final Pattern HEADER =
            Pattern.compile(
                    Pattern.quote(DumpMarks.FIRST) + "taken (\\S+); sequences begin (\\d+) steps");

    private record CounterId(QualifiedName sequence, String series, int day) {}

    private final Instant taken;
    private final DumpMargin margin;
    private final Map<QualifiedName, Rate> rates = new LinkedHashMap<>();
    private final Map<CounterId, AdvanceCounters.Position> positions = new HashMap<>();
    private final Map<QualifiedName, Long> ids = new HashMap<>();
    private boolean hasRates;
    private boolean mayBeRefused;

    private DumpPositions(Instant taken, DumpMargin margin) {
        this.taken = taken;
        this.margin = margin;
    }

    /** The line of a sequence. With counters, its own position is unused. */
    static String line(DumpPages.Sequence sequence) {
        return SEQUENCE
                + encoded(sequence.name())
                + " "
                + sequence.lastValue()
                + " "
                + sequence.called()
                + " "
                + sequence.rate().lastHour()
                + " "
                + sequence.rate().lastDay()
                + " "
                + sequence.id()
                + "\n";
    }

    /** Whether {@link #isSameSequence} cannot recognize a sequence unless its line has its id. */
    static boolean mustRecord(long id) {
        return id >= 2L * Slots.COUNT;
    }

    /**
     * Whether a sequence of the dumped cluster is the one that the dump has under its name.
     *
     * <p>An id is {@code n × 4096 + slot}. The name decides the slot, and n counts from 1 the
     * sequences that were created or renamed there. So if n is 1, no other sequence has ever had
     * this name, and the dump need not have the id. Dumps up to release 0.4.0 have no ids.
     */
    boolean isSameSequence(DumpPages.Sequence live) {
        Long dumped = ids.get(live.name());
        return dumped != null ? dumped == live.id() : live.id() != 0 && !mustRecord(live.id());
    }

    static String line(QualifiedName name, AdvanceCounters.Position position) {
        return COUNTER
                + encoded(name)
                + " "
                + position.value()
                + " "
                + position.called()
                + " "
                + encoded(position.series())
                + " "
                + position.day()
                + "\n";
    }

    private static String encoded(QualifiedName name) {
        return encoded(Objects.requireNonNullElse(name.schema(), "public"))
                + " "
                + encoded(name.name());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /** Reads a dump of any release. Returns null if its first line is missing. */
    public static @Nullable DumpPositions read(Path dump, @Nullable Charset encoding)
            throws IOException {
        try (BufferedReader text = TextFile.open(dump, encoding)) {
            String first = String.valueOf(text.readLine());
            Matcher header = HEADER.matcher(first);
            if (!header.find()) {
                return null;
            }
            DumpPositions found =
                    new DumpPositions(
                            Instant.parse(header.group(1)),
                            DumpMargin.of(Long.parseLong(header.group(2)), first));
            String line = text.readLine();
            for (;
                    line != null && line.startsWith("--") && !found.hasRates;
                    line = text.readLine()) {
                found.mayBeRefused |= line.equals(MAY_BE_REFUSED);
                found.hasRates = line.equals(MARK);
            }
            List<String> block = new ArrayList<>();
            for (; line != null && found.hasRates; line = text.readLine()) {
                if (line.equals(MARK)) {
                    block.clear();
                } else if (line.startsWith(SEQUENCE) || line.startsWith(COUNTER)) {
                    block.add(line);
                }
            }
            block.forEach(found::add);
            return found;
        }
    }

    /** Whether an import or a script must stop if the margin is a guess, instead of warning. */
    public boolean mayBeRefused() {
        return mayBeRefused;
    }

    private void add(String line) {
        boolean ofCounter = line.startsWith(COUNTER);
        String[] words = line.substring((ofCounter ? COUNTER : SEQUENCE).length()).split(" ", -1);
        QualifiedName name = new QualifiedName(decoded(words[0]), decoded(words[1]));
        AdvanceCounters.Position position =
                new AdvanceCounters.Position(
                        ofCounter ? decoded(words[4]) : "",
                        ofCounter ? Integer.parseInt(words[5]) : Days.NONE,
                        Long.parseLong(words[2]),
                        Boolean.parseBoolean(words[3]));
        positions.put(new CounterId(name, position.series(), position.day()), position);
        if (!ofCounter) {
            rates.put(name, new Rate(Long.parseLong(words[4]), Long.parseLong(words[5])));
            if (words.length > 6) {
                ids.put(name, Long.parseLong(words[6]));
            }
        }
    }

    /** Returns these positions with other names for their sequences. */
    public DumpPositions renamed(UnaryOperator<QualifiedName> newName) {
        DumpPositions to = new DumpPositions(taken, margin);
        to.hasRates = hasRates;
        rates.forEach((name, rate) -> to.rates.put(newName.apply(name), rate));
        ids.forEach((name, id) -> to.ids.put(newName.apply(name), id));
        positions.forEach(
                (id, at) ->
                        to.positions.put(
                                new CounterId(newName.apply(id.sequence()), id.series(), id.day()),
                                at));
        return to;
    }

    /** What the dump knows of a sequence, for the {@link MarginRule}. */
    public MarginRule.Known known(
            QualifiedName name,
            SequenceDefinition definition,
            AdvanceCounters.Position position,
            boolean hasKeys,
            Instant now) {
        return new MarginRule.Known(
                definition,
                position.value(),
                position.called(),
                hasKeys,
                rates.getOrDefault(name, Rate.NONE),
                Duration.between(taken, now),
                margin.values());
    }

    /**
     * Returns where a sequence continues with only the margin of the first line. That is the
     * position in its statement, unless it has the larger default margin of ids there.
     *
     * @param dumped with the position in the statement as its START
     */
    public Position leastPosition(
            QualifiedName name, SequenceDefinition dumped, boolean isExhausted) {
        AdvanceCounters.Position exact = positions.get(new CounterId(name, "", Days.NONE));
        return exact == null || dumped.numbering().hasCounters()
                ? new Position(dumped.start(), isExhausted, false)
                : new PositionRule(dumped, margin.values())
                        .continued(exact.value(), exact.called());
    }

    /**
     * Returns how many values a sequence must skip beyond its {@link #leastPosition}, to have the
     * default margin now; 0 in an exact copy. If the user has given the dump a margin below 1,000
     * to avoid gaps, only id sequences get the default margin.
     *
     * @param dumped with the position in the statement as its START
     */
    public long missingMargin(
            QualifiedName name, SequenceDefinition dumped, boolean isExhausted, boolean hasKeys) {
        AdvanceCounters.Position position =
                exact(
                        name,
                        dumped,
                        new AdvanceCounters.Position("", Days.NONE, dumped.start(), isExhausted));
        MarginRule.Known known = known(name, dumped, position, hasKeys, Instant.now());
        return !margin.isExact() && (known.isOfIds() || margin.values() >= MarginRule.VALUES_MIN)
                ? MarginRule.byDefault(known).values() - margin.values()
                : 0;
    }

    public Instant taken() {
        return taken;
    }

    public DumpMargin margin() {
        return margin;
    }

    /** False for a dump of a release up to 0.2.0. */
    public boolean hasRates() {
        return hasRates;
    }

    /** By names with their schema; a sequence that was idle may be missing. */
    public Map<QualifiedName, Rate> rates() {
        return rates;
    }

    /**
     * The position without the dump's margin. Where an older dump does not show it, the margin
     * stays, which is safe.
     *
     * @param dumped the position in the statement; of a sequence without counters, with no series
     *     and no date
     */
    public AdvanceCounters.Position exact(
            QualifiedName name, SequenceDefinition definition, AdvanceCounters.Position dumped) {
        AdvanceCounters.Position recorded =
                positions.get(new CounterId(name, dumped.series(), dumped.day()));
        return recorded != null
                ? recorded
                : new PositionRule(definition, margin.values()).withoutMargin(dumped);
    }
}
