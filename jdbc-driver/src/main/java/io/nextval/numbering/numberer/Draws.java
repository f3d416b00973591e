package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.Hold;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The outcomes for the rows of one sequence in one pass. Filled and read by one thread. */
final class Draws {
    /** The numbers to store. */
    final List<Draw> numbers = new ArrayList<>();

    /** The rows that get another turn soon. */
    final List<Document> waiting = new ArrayList<>();

    final Map<Document, SQLException> refused = new LinkedHashMap<>();
    final Map<Document, Hold> held = new LinkedHashMap<>();
}
