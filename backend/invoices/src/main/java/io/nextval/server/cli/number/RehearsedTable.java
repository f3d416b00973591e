package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.Hold;
import io.nextval.numbering.SequenceName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A table that keeps its new numbers in memory, and changes no row. For one thread. */
final class RehearsedTable implements DocumentTable {
    /** Bounds the memory of a rehearsal. */
    static final int ROWS_MAX = 250_000;

    private final DocumentTable table;
    private final Map<Object, String> numbers = new HashMap<>();
    private final Map<Object, HeldRow> held = new LinkedHashMap<>();
    private boolean isCut;

    record HeldRow(Document row, Hold hold) {}

    RehearsedTable(DocumentTable table) {
        this.table = table;
    }

    /** How many rows would have got a number. */
    int numberedCount() {
        return numbers.size();
    }

    /** By id. */
    Map<Object, HeldRow> heldRows() {
        return held;
    }

    /** Whether the table may have more due rows than were rehearsed. */
    boolean isCut() {
        return isCut;
    }

    @Override
    public void held(Document row, Hold hold) {
        held.put(row.id(), new HeldRow(row, hold));
    }

    @Override
    public Map<Object, String> store(List<Change> changes) {
        Map<Object, String> stored = new HashMap<>();
        for (Change change : changes) {
            stored.put(
                    change.after().id(), requireNonNull(change.after().number()).stripTrailing());
        }
        numbers.putAll(stored);
        held.keySet().removeAll(stored.keySet());
        return stored;
    }

    @Override
    public Map<Object, Document> read(List<Object> ids, Freshness freshness) throws SQLException {
        Map<Object, Document> rows = new HashMap<>(table.read(ids, freshness));
        rows.replaceAll((id, row) -> rehearsed(row));
        return rows;
    }

    private Document rehearsed(Document row) {
        String number = numbers.get(row.id());
        return number == null
                ? row
                : new Document(
                        row.id(),
                        row.key(),
                        row.tenant(),
                        row.series(),
                        row.date(),
                        number,
                        true,
                        row.version(),
                        null);
    }

    @Override
    public List<Document> due(int limit) throws SQLException {
        List<Document> due = table.due(widened(limit));
        isCut = due.size() >= ROWS_MAX;
        return stillDue(due, limit);
    }

    @Override
    public List<Document> dueBefore(Document row, int limit) throws SQLException {
        return stillDue(table.dueBefore(row, widened(limit)), limit);
    }

    private int widened(int limit) {
        return Math.min(ROWS_MAX, limit + numbers.size());
    }

    private List<Document> stillDue(List<Document> rows, int limit) {
        return rows.stream().filter(row -> !numbers.containsKey(row.id())).limit(limit).toList();
    }

    @Override
    public String name() {
        return table.name();
    }

    @Override
    public SequenceName sequence() {
        return table.sequence();
    }

    @Override
    public Shape shape() {
        return table.shape();
    }

    @Override
    public boolean mayHideRows() throws SQLException {
        return table.mayHideRows();
    }

    @Override
    public List<Document> numberedIfUnattached(Document row, int limit) throws SQLException {
        return table.numberedIfUnattached(row, limit);
    }

    @Override
    public boolean needsZone() {
        return table.needsZone();
    }

    @Override
    public void useZone(@Nullable ZoneId zone) {
        table.useZone(zone);
    }

    @Override
    public @Nullable Object id(String text) {
        return table.id(text);
    }

    @Override
    public List<Document> blank(int limit) throws SQLException {
        return table.blank(limit);
    }

    @Override
    public List<Document> withKeys(List<UUID> keys) throws SQLException {
        return table.withKeys(keys).stream().map(this::rehearsed).toList();
    }

    @Override
    public Map<UUID, String> otherTablesWith(List<UUID> keys) throws SQLException {
        return table.otherTablesWith(keys);
    }

    @Override
    public String updateStatement(Document numbered) {
        return table.updateStatement(numbered);
    }

    @Override
    public String createStatement(SequenceName sequence) {
        return table.createStatement(sequence);
    }
}
