package io.nextval.server.cli.documents;

import io.nextval.server.cli.spill.Codec;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The cells that tell a row from another one with the same number. An absent cell is empty.
 *
 * @param label names a row of a database by its id or its content; empty for a row of a file
 * @param id the cells that identify the document
 * @param date the cell of the date, with any time of day
 * @param item the cells that identify a line item
 * @param source the position of the row's source among those of the sequence
 * @param declared whether the user has said that the source has line items
 */
public record RowMarks(
        String label,
        String id,
        String customer,
        String date,
        String item,
        int source,
        boolean declared) {

    /** The number of texts that {@link #of} takes. */
    public static final int CELLS = 5;

    public static RowMarks of(List<String> cells, int source, boolean declared) {
        return new RowMarks(
                cells.get(0),
                cells.get(1),
                cells.get(2),
                cells.get(3),
                cells.get(4),
                source,
                declared);
    }

    /** Returns a copy that a further cell identifies. */
    RowMarks withId(String more) {
        return new RowMarks(label, id + more, customer, date, item, source, declared);
    }

    void write(ByteBuffer out) {
        Codec.ROW.write(out, List.of(label, id, customer, date, item));
        out.putInt(source);
        out.put((byte) (declared ? 1 : 0));
    }

    static RowMarks read(ByteBuffer in) {
        return of(Codec.ROW.read(in), in.getInt(), in.get() != 0);
    }
}
