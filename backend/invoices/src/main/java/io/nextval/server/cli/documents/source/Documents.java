package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.SequenceDefinition;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The one reader of a sequence's documents, for all commands. One thread. */
public final class Documents implements Closeable {

    private final List<SourceRows> tables = new ArrayList<>();

    private final boolean mayLag;

    public Documents() {
        this(false);
    }

    /** Prepares to read databases that may lack rows, if the user has said so. */
    public Documents(boolean mayLag) {
        this.mayLag = mayLag;
    }

    /** Takes the documents. */
    public interface Sink {
        void document(NumberedDocument document);

        /**
         * Takes a row whose text the sequence gives to no number.
         *
         * @return false to refuse the source
         */
        default boolean foreignCode(String where, String series, int day, String code, String key) {
            return false;
        }

        /** As {@link #foreignCode}, for a row of a {@link DescribedTable}. */
        default boolean foreignRow(ForeignRow row) {
            return foreignCode(row.where(), row.series(), row.day(), row.code(), "");
        }

        /**
         * Takes a numbered row of a {@link DescribedTable} that lacks its date or its series, after
         * the table's other rows.
         *
         * @return true if it is an old row, which then does not count as unreadable
         */
        default boolean leavesOutUnplaced(ForeignRow row) {
            return false;
        }

        /**
         * As {@link #leavesOutUnplaced}, for a row that seems to have another sequence's number.
         */
        default boolean leavesOutOfOtherSequence(ForeignRow row) {
            return false;
        }
    }

    /**
     * Reads all sources to their end.
     *
     * @param progress is called for each row
     * @throws StartupException naming the line, if a row cannot be understood
     */
    public void read(
            DocumentSources.Given given,
            SequenceDefinition definition,
            Purpose purpose,
            Runnable progress)
            throws IOException {
        for (DocumentSource source : given.sources()) {
            SourceRows table =
                    new SourceRows(
                            source.name(),
                            source instanceof DescribedTable
                                    ? DocumentColumns.OF_TABLE
                                    : given.columns(),
                            definition,
                            purpose,
                            progress);
            if (mayLag) {
                table.allowLag();
            }
            tables.add(table);
            source.readInto(table);
        }
    }

    /** Passes on the documents, spelled as the sequence knows them. */
    public void resolve(KnownNames known, Sink to) {
        int described = 0;
        for (int i = 0; i < tables.size(); i++) {
            SourceRows table = tables.get(i);
            UnnumberedRows others = table.unnumbered();
            table.resolve(i, known, others == null ? to : new RowIds(++described, to));
            if (others != null) {
                others.offerTo(to, described, table::addUnreadable);
            }
        }
    }

    /**
     * Returns the rows without a number of each described table, see {@link
     * NumberedDocument#table}.
     */
    public List<UnnumberedRows> unnumbered() {
        return tables.stream().flatMap(table -> Stream.ofNullable(table.unnumbered())).toList();
    }

    /** The rows that were left out, and warnings; complete after {@link #resolve}. */
    public List<String> remarks() {
        return tables.stream().flatMap(SourceRows::remarks).toList();
    }

    public List<String> cautions() {
        return tables.stream().flatMap(SourceRows::cautions).toList();
    }

    /** Whether any source has a column of dates. */
    public boolean haveDates() {
        return tables.stream().anyMatch(table -> table.header().date >= 0);
    }

    /** Whether every source tells issued documents from others. */
    public boolean haveStates() {
        return tables.stream().allMatch(SourceRows::hasStates);
    }

    public long withoutNumber() {
        return tables.stream().mapToLong(SourceRows::withoutNumber).sum();
    }

    /** What suggests that a source is incomplete, whatever the sequence knows. */
    public List<String> signsOfLoss() {
        return tables.stream().flatMap(table -> table.signOfLoss().stream()).toList();
    }

    @Override
    public void close() {
        tables.forEach(SourceRows::close);
    }
}
