package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.Hold;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The outcomes for the rows of one sequence in one pass. Filled and read by one thread. */
public final class Draws {
    /** The numbers to store. */
    public final List<Draw> numbers = new ArrayList<>();

    /** The rows that get another turn soon. */
    public final List<Document> waiting = new ArrayList<>();

    public final Map<Document, SQLException> refused = new LinkedHashMap<>();
    public final Map<Document, Hold> held = new LinkedHashMap<>();

    /** Adds the outcomes of other rows. */
    public void addAll(Draws other) {
        numbers.addAll(other.numbers);
        waiting.addAll(other.waiting);
        refused.putAll(other.refused);
        held.putAll(other.held);
    }
}
