package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * A statement rewritten to take drawn numbers in place of its sequence calls.
 *
 * @param pieces the text before, between and after the numbers
 * @param numbers the replaced calls
 * @param marker {@code ?}, or the prefix of a named parameter
 * @param userPositions the 1-based index in {@link #prepared()} of each application parameter
 * @param oneRow whether the statement must change at most one row
 * @param drawn the sequences from which it takes new numbers
 * @param updating the sequences whose numbers go into an existing row
 * @param beside the functions next to the calls, none of which may return several rows
 */
public record NumberedText(
        List<String> pieces,
        List<Place> numbers,
        String marker,
        List<Integer> userPositions,
        boolean oneRow,
        List<NamedSequence> drawn,
        Set<GlobalName> updating,
        Set<String> beside) {
    /**
     * One replaced call.
     *
     * @param slot calls with the same slot receive the same number
     * @param position its 1-based parameter index in {@link #prepared()}
     */
    public record Place(SequenceCall call, int slot, int position) {}

    static NumberedText of(SqlText sql, List<Occurrence> occurrences) {
        Splice splice = new Splice(sql);
        List<String> pieces = new ArrayList<>();
        List<Place> numbers = new ArrayList<>();
        List<Integer> users = new ArrayList<>();
        boolean oneRow = false;
        Set<GlobalName> updating = new LinkedHashSet<>();
        Set<String> beside = new LinkedHashSet<>();
        String after = "";
        int token = 0;
        int parameters = 0;
        for (Occurrence occurrence : occurrences) {
            SequenceCall call = occurrence.call();
            for (; token < call.first(); token++) {
                if (sql.is(token, Token.Kind.PLACEHOLDER)) {
                    users.add(++parameters);
                }
            }
            token = call.last() + 1;
            boolean cast = !occurrence.direct() && sql.vendor() != Vendor.MARIADB;
            pieces.add(after + splice.cut(call.first(), call.last()) + (cast ? "CAST(" : ""));
            after = cast ? " AS " + sql.vendor().castType() + ')' : "";
            after += occurrence.label() ? " AS " + call.kind().label() : "";
            numbers.add(new Place(call, slot(sql.vendor(), numbers, occurrences), ++parameters));
            oneRow |= occurrence.oneRow();
            if (occurrence.updates()) {
                updating.add(Objects.requireNonNull(call.sequence()));
            }
            beside.addAll(occurrence.beside());
        }
        for (; token < sql.size(); token++) {
            if (sql.is(token, Token.Kind.PLACEHOLDER)) {
                users.add(++parameters);
            }
        }
        pieces.add(after + splice.rest());
        List<NamedSequence> drawn =
                SequenceCall.drawn(sql, numbers.stream().map(Place::call).toList());
        return new NumberedText(
                pieces, numbers, marker(sql), users, oneRow, drawn, updating, beside);
    }

    /** Uses named parameters if the statement does, to avoid mixing both kinds in Oracle. */
    private static String marker(SqlText sql) {
        for (int i = 0; i < sql.size(); i++) {
            if (sql.is(i, Token.Kind.PLACEHOLDER) && sql.text(i).startsWith(":")) {
                return ":nextval_";
            }
        }
        return "?";
    }

    /** Returns the next occurrence's slot, which is an earlier one's if they share a value. */
    private static int slot(Vendor vendor, List<Place> before, List<Occurrence> occurrences) {
        Occurrence next = occurrences.get(before.size());
        if (vendor.drawsOncePerRow() && next.call().standardForm()) {
            for (int i = 0; i < before.size(); i++) {
                Occurrence earlier = occurrences.get(i);
                SequenceCall call = earlier.call();
                if (call.standardForm()
                        && call.kind() == next.call().kind()
                        && Objects.equals(call.sequence(), next.call().sequence())
                        && earlier.row() == next.row()) {
                    return before.get(i).slot();
                }
            }
        }
        return before.size();
    }

    /** Returns the sequence that messages name. */
    public GlobalName firstSequence() {
        return Objects.requireNonNull(numbers.get(0).call().sequence());
    }

    /** Returns the statement with a bind parameter for each number. */
    public String prepared() {
        StringBuilder text = new StringBuilder(pieces.get(0));
        for (int i = 1; i < pieces.size(); i++) {
            text.append(marker).append(marker.length() == 1 ? "" : i).append(pieces.get(i));
        }
        return text.toString();
    }

    /** Returns the statement with the numbers as literals. */
    public String literal(long[] values) {
        StringBuilder text = new StringBuilder(pieces.get(0));
        for (int i = 0; i < values.length; i++) {
            if (values[i] < 0) {
                text.append('(').append(values[i]).append(')');
            } else {
                text.append(values[i]);
            }
            text.append(pieces.get(i + 1));
        }
        return text.toString();
    }
}
