package io.nextval.sql.model;

import io.nextval.rules.FormatField;
import io.nextval.rules.FormatPart;
import io.nextval.rules.Per;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether two formats of one sequence could print the same text, or the same payment
 * reference, for different periods. It may find an overlap that no real dates produce, and never
 * misses one. Thread-safe.
 *
 * <p>Each format is a pattern of cells, and the search reads one text with both. A part of the date
 * is <em>aligned</em> if both read it from the same characters. If the aligned parts identify the
 * period, then the text names one period in both formats, and only one of them applies to it.
 *
 * <p>The state machine runs this for up to 136 pairs of formats, of up to some hundred cells each.
 * So the search takes one step for each cell of the first pattern, and advances all positions in
 * the second at once, as the bits of a few words. The latest results are kept, so a leader can
 * compute them before it proposes the statement. They depend on the arguments alone.
 */
final class FormatOverlap {
    private static final String DIGITS = "0123456789";
    private static final String ANY = "";

    /** Enough for thirty of the largest definitions. */
    private static final int RESULTS_MAX = 4_096;

    /** The least recently used first. Guarded by itself. */
    private static final Map<Question, Boolean> RESULTS = new LinkedHashMap<>(16, 0.75f, true);

    private static final List<FormatField> DATE_PARTS =
            Stream.of(FormatField.values())
                    .map(FormatField::datePart)
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();

    /**
     * One character.
     *
     * @param characters those that it may be
     * @param repeats whether it stands for any number of them
     * @param datePart the part of the date whose tens or units it is, or null
     */
    private record Cell(
            String characters, boolean repeats, @Nullable FormatField datePart, boolean tens) {
        Cell(String characters, boolean repeats) {
            this(characters, repeats, null, false);
        }

        /** The bit of its date part; 0 if it has none. */
        int dateBit() {
            return datePart == null ? 0 : 1 << DATE_PARTS.indexOf(datePart);
        }
    }

    /** A pattern, with sets of its positions. The last position is its end. */
    private static final class Pattern {
        final List<Cell> cells;
        final int words;
        final Map<Character, long[]> accepting = new HashMap<>();
        final long[] acceptingAny;
        final long[] all;

        /** The cells that stand for one character and for no part of the date. */
        final long[] plain;

        /** The positions of the other cells, in ascending order. */
        final int[] special;

        Pattern(List<Cell> cells) {
            this.cells = cells;
            words = cells.size() / Long.SIZE + 1;
            acceptingAny = new long[words];
            all = new long[words];
            plain = new long[words];
            for (int at = 0; at < cells.size(); at++) {
                Cell cell = cells.get(at);
                set(all, at);
                if (cell.characters.equals(ANY)) {
                    set(acceptingAny, at);
                } else if (!cell.repeats && cell.datePart == null) {
                    set(plain, at);
                }
                for (int i = 0; i < cell.characters.length(); i++) {
                    set(
                            accepting.computeIfAbsent(
                                    cell.characters.charAt(i), c -> new long[words]),
                            at);
                }
            }
            special = IntStream.range(0, cells.size()).filter(at -> !has(plain, at)).toArray();
        }

        /** The positions whose cells can be the same character as this one. */
        long[] meeting(Cell cell) {
            if (cell.characters.equals(ANY)) {
                return all;
            }
            long[] found = acceptingAny.clone();
            for (int i = 0; i < cell.characters.length(); i++) {
                long[] more = accepting.get(cell.characters.charAt(i));
                for (int word = 0; more != null && word < words; word++) {
                    found[word] |= more[word];
                }
            }
            return found;
        }
    }

    /** All that a result depends on. */
    private record Question(String one, String other, Per per, int startMonth, int startDay) {}

    private FormatOverlap() {}

    /**
     * As {@link #exists(CodeFormat, CodeFormat, Numbering)}, but searches once for recent formats.
     */
    static boolean exists(String one, String other, Numbering numbering) {
        Question question =
                new Question(
                        one, other, numbering.per(), numbering.startMonth(), numbering.startDay());
        synchronized (RESULTS) {
            Boolean known = RESULTS.get(question);
            if (known != null) {
                return known;
            }
        }
        boolean found = exists(CodeFormat.of(one), CodeFormat.of(other), numbering);
        synchronized (RESULTS) {
            RESULTS.put(question, found);
            if (RESULTS.size() > RESULTS_MAX) {
                RESULTS.remove(RESULTS.keySet().iterator().next());
            }
        }
        return found;
    }

    static boolean exists(CodeFormat one, CodeFormat other, Numbering numbering) {
        boolean creditor = one.has(FormatField.RF) && other.has(FormatField.RF);
        UnaryOperator<String> kept = creditor ? CheckDigits::asReference : CheckDigits::digits;
        return search(
                        cells(one, one.parts(), text -> text),
                        cells(other, other.parts(), text -> text),
                        numbering)
                || ((creditor || (one.has(FormatField.BE97) && other.has(FormatField.BE97)))
                        && search(
                                cells(one, FormatRules.reference(one), kept),
                                cells(other, FormatRules.reference(other), kept),
                                numbering));
    }

    private static List<Cell> cells(
            CodeFormat format, List<FormatPart> parts, UnaryOperator<String> kept) {
        List<Cell> cells = new ArrayList<>();
        Set<FormatField> marked = EnumSet.noneOf(FormatField.class);
        for (FormatPart part : parts) {
            FormatField datePart = part.field().datePart();
            if (part.field() == FormatField.LITERAL) {
                kept.apply(part.text())
                        .chars()
                        .forEach(c -> cells.add(new Cell(Character.toString(c), false)));
            } else if (part.field() == FormatField.SERIES) {
                cells.add(new Cell(ANY, true));
            } else if (part.field().isNumber()) {
                cells.addAll(
                        Collections.nCopies(
                                part.width(),
                                new Cell(
                                        part.field() == FormatField.X32
                                                ? CodeFormat.BASE32
                                                : DIGITS,
                                        false)));
                if (part.field() == FormatField.N
                        && !format.needsFixedWidth()
                        && !format.has(FormatField.BE97)) {
                    cells.add(new Cell(DIGITS, true));
                }
            } else {
                // The last two digits stand for a year, as they do within one format.
                boolean marks = datePart != null && marked.add(datePart);
                for (int left = part.field().digits(); left > 0; left--) {
                    cells.add(
                            new Cell(
                                    DIGITS,
                                    false,
                                    marks && left <= 2 ? datePart : null,
                                    left == 2));
                }
            }
        }
        return cells;
    }

    /**
     * Reads one text with both patterns. For each set of date parts that can still be aligned, it
     * keeps the positions in the second pattern that go with the current one in the first.
     */
    private static boolean search(List<Cell> one, List<Cell> others, Numbering numbering) {
        Pattern other = new Pattern(others);
        NavigableMap<Integer, long[]> now = new TreeMap<>();
        set(positions(now, dateBits(one) & dateBits(others), other), 0);
        for (Cell cell : one) {
            long[] meeting = other.meeting(cell);
            advanceAlone(now, cell.repeats ? meeting : new long[other.words], other);
            now = cell.repeats ? now : advanceBoth(now, cell, meeting, other);
            if (now.isEmpty()) {
                return false;
            }
        }
        advanceAlone(now, new long[other.words], other);
        return now.entrySet().stream()
                .anyMatch(
                        end ->
                                has(end.getValue(), others.size())
                                        && !FormatRules.missingOfPeriod(
                                                        dateParts(end.getKey()), numbering)
                                                .isEmpty());
    }

    /**
     * Adds the positions that the second pattern reaches while the first stays where it is.
     *
     * @param meeting the cells whose character the first can read without moving
     */
    private static void advanceAlone(
            NavigableMap<Integer, long[]> now, long[] meeting, Pattern other) {
        // A step only takes date parts away, so it adds to this set or to a later one.
        for (Integer aligned = now.lastKey(); aligned != null; aligned = now.lowerKey(aligned)) {
            long[] reached = positions(now, aligned, other);
            fill(reached, meeting, other);
            for (int at : other.special) {
                Cell cell = other.cells.get(at);
                if (has(reached, at) && (cell.repeats || has(meeting, at))) {
                    set(positions(now, aligned & ~cell.dateBit(), other), at + 1);
                    fill(reached, meeting, other);
                }
            }
        }
    }

    /** Extends each position to the end of its run of plain cells that meet, as a carry does. */
    private static void fill(long[] reached, long[] meeting, Pattern other) {
        long carry = 0;
        for (int word = 0; word < other.words; word++) {
            long run = meeting[word] & other.plain[word];
            long from = reached[word] | carry;
            reached[word] = from | (((from & run) + run) ^ run);
            carry = (reached[word] & run) >>> (Long.SIZE - 1);
        }
    }

    /** The positions after both patterns have read the character of a cell that does not repeat. */
    private static NavigableMap<Integer, long[]> advanceBoth(
            NavigableMap<Integer, long[]> now, Cell cell, long[] meeting, Pattern other) {
        NavigableMap<Integer, long[]> next = new TreeMap<>();
        int dateBit = cell.dateBit();
        now.forEach(
                (aligned, reached) -> {
                    long[] shifted = positions(next, aligned & ~dateBit, other);
                    long carry = 0;
                    for (int word = 0; word < other.words; word++) {
                        long moving = reached[word] & meeting[word] & other.plain[word];
                        shifted[word] |= (moving << 1) | carry;
                        carry = moving >>> (Long.SIZE - 1);
                    }
                    for (int at : other.special) {
                        if (has(reached, at) && has(meeting, at)) {
                            Cell theirs = other.cells.get(at);
                            int lost = cell.equals(theirs) ? 0 : dateBit | theirs.dateBit();
                            set(
                                    lost == dateBit
                                            ? shifted
                                            : positions(next, aligned & ~lost, other),
                                    theirs.repeats ? at : at + 1);
                        }
                    }
                });
        next.values().removeIf(FormatOverlap::isEmpty);
        return next;
    }

    private static long[] positions(Map<Integer, long[]> sets, int aligned, Pattern of) {
        return sets.computeIfAbsent(aligned, key -> new long[of.words]);
    }

    private static boolean isEmpty(long[] positions) {
        long any = 0;
        for (long word : positions) {
            any |= word;
        }
        return any == 0;
    }

    private static boolean has(long[] positions, int at) {
        return (positions[at / Long.SIZE] & (1L << at)) != 0;
    }

    private static void set(long[] positions, int at) {
        positions[at / Long.SIZE] |= 1L << at;
    }

    private static int dateBits(List<Cell> cells) {
        return cells.stream().mapToInt(Cell::dateBit).reduce(0, (some, more) -> some | more);
    }

    private static Set<FormatField> dateParts(int bits) {
        return DATE_PARTS.stream()
                .filter(part -> (bits & (1 << DATE_PARTS.indexOf(part))) != 0)
                .collect(Collectors.toSet());
    }
}
