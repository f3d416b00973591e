package io.nextval.sql;

import io.nextval.sql.CodeFormat.Field;
import io.nextval.sql.CodeFormat.Part;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Decides whether two formats of one sequence could print the same text, or the same payment
 * reference, for different periods. It may find an overlap that no real dates produce, and never
 * misses one. Stateless.
 *
 * <p>Each format is a pattern of cells, and the search reads one text with both. A part of the date
 * is <em>aligned</em> if both read it from the same characters. If the aligned parts identify the
 * period, then the text names one period in both formats, and only one of them applies to it.
 */
final class FormatOverlap {
    private static final String DIGITS = "0123456789";
    private static final String ANY = "";

    /**
     * One character.
     *
     * @param characters those that it may be
     * @param repeats whether it stands for any number of them
     * @param datePart the part of the date whose tens or units it is, or null
     */
    private record Cell(
            String characters, boolean repeats, @Nullable Field datePart, boolean tens) {
        Cell(String characters, boolean repeats) {
            this(characters, repeats, null, false);
        }

        boolean meets(Cell other) {
            return characters.equals(ANY)
                    || other.characters.equals(ANY)
                    || characters.chars().anyMatch(c -> other.characters.indexOf(c) >= 0);
        }
    }

    /** A position in each pattern, and the parts of the date that can still be aligned. */
    private record State(int one, int other, Set<Field> aligned) {}

    private FormatOverlap() {}

    static boolean exists(CodeFormat one, CodeFormat other, Numbering numbering) {
        boolean creditor = one.has(Field.RF) && other.has(Field.RF);
        UnaryOperator<String> kept = creditor ? CheckDigits::asReference : CheckDigits::digits;
        return search(
                        cells(one, one.parts(), text -> text),
                        cells(other, other.parts(), text -> text),
                        numbering)
                || ((creditor || (one.has(Field.BE97) && other.has(Field.BE97)))
                        && search(
                                cells(one, FormatRules.reference(one), kept),
                                cells(other, FormatRules.reference(other), kept),
                                numbering));
    }

    private static List<Cell> cells(
            CodeFormat format, List<Part> parts, UnaryOperator<String> kept) {
        List<Cell> cells = new ArrayList<>();
        Set<Field> marked = EnumSet.noneOf(Field.class);
        for (Part part : parts) {
            Field datePart = part.field().datePart();
            if (part.field() == Field.LITERAL) {
                kept.apply(part.text())
                        .chars()
                        .forEach(c -> cells.add(new Cell(Character.toString(c), false)));
            } else if (part.field() == Field.SERIES) {
                cells.add(new Cell(ANY, true));
            } else if (part.field().isNumber()) {
                cells.addAll(
                        Collections.nCopies(
                                part.width(),
                                new Cell(
                                        part.field() == Field.X32 ? CodeFormat.BASE32 : DIGITS,
                                        false)));
                if (part.field() == Field.N
                        && !format.needsFixedWidth()
                        && !format.has(Field.BE97)) {
                    cells.add(new Cell(DIGITS, true));
                }
            } else {
                // The last two digits stand for a year, as they do within one format.
                boolean marks = datePart != null && marked.add(datePart);
                for (int left = part.field().digits; left > 0; left--) {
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

    private static boolean search(List<Cell> one, List<Cell> other, Numbering numbering) {
        Set<Field> shared = new HashSet<>(dateParts(one));
        shared.retainAll(dateParts(other));
        Set<State> seen = new HashSet<>();
        Queue<State> open = new ArrayDeque<>(List.of(new State(0, 0, shared)));
        for (State at = open.poll(); at != null; at = open.poll()) {
            if (!seen.add(at)) {
                continue;
            }
            Cell a = at.one() < one.size() ? one.get(at.one()) : null;
            Cell b = at.other() < other.size() ? other.get(at.other()) : null;
            if (a == null
                    && b == null
                    && !FormatRules.missingOfPeriod(at.aligned(), numbering).isEmpty()) {
                return true;
            }
            if (a != null && a.repeats()) {
                open.add(new State(at.one() + 1, at.other(), at.aligned()));
            }
            if (b != null && b.repeats()) {
                open.add(new State(at.one(), at.other() + 1, at.aligned()));
            }
            if (a != null && b != null && a.meets(b)) {
                open.add(
                        new State(
                                at.one() + (a.repeats() ? 0 : 1),
                                at.other() + (b.repeats() ? 0 : 1),
                                aligned(at.aligned(), a, b)));
            }
        }
        return false;
    }

    private static Set<Field> aligned(Set<Field> before, Cell a, Cell b) {
        return a.equals(b)
                ? before
                : before.stream()
                        .filter(part -> part != a.datePart() && part != b.datePart())
                        .collect(Collectors.toSet());
    }

    private static List<Field> dateParts(List<Cell> cells) {
        return cells.stream().map(Cell::datePart).filter(Objects::nonNull).toList();
    }
}
