package io.nextval.server.cli.audit;

import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.jdbc.queries.Jdbc;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.ReportOrigin;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.auditreport.RowStore;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.connect.ShownUrl;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.source.DocumentSource;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.Documents;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.cli.terminal.ProgressBar;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of {@code nextval audit}. One thread.
 *
 * <p>Applications may keep working meanwhile. The documents are read before the accounts, so each
 * document's number has been drawn by then. A number is settled only after its commit, so one that
 * was settled before the audit began must be among the documents.
 */
public final class Audit implements Closeable {
    private final Connection cluster;
    private final SequenceDefinition definition;
    private final ReportScope scope;
    private final Duration openLimit;
    private final Duration waitingLimit;
    private final Streams streams;
    private final List<SpillFile<List<String>>> tables = new ArrayList<>();
    private final AuditReport report;
    private final DocumentJoin join;
    private final Documents documents = new Documents();
    private @Nullable DeletedEvents deleted;
    private long rows;
    private long accounts;

    /**
     * @param openLimit the age from which an open number is a discrepancy
     * @param waitingLimit how long to wait for the number of a final row, see {@link WaitingRows}
     */
    public Audit(
            Connection cluster,
            SequenceDefinition definition,
            ReportScope scope,
            Duration openLimit,
            Duration waitingLimit,
            Streams streams)
            throws SQLException {
        this.cluster = cluster;
        this.definition = definition;
        this.scope = scope;
        this.openLimit = openLimit;
        this.waitingLimit = waitingLimit;
        this.streams = streams;
        this.report =
                new AuditReport(scope, definition.increment(), origin(cluster), this::newTable);
        this.join = new DocumentJoin(definition);
    }

    private static ReportOrigin origin(Connection cluster) throws SQLException {
        DatabaseMetaData about = cluster.getMetaData();
        String user =
                Jdbc.one(
                        cluster,
                        "SELECT current_user",
                        row -> Objects.toString(row.getString(1), ""));
        return new ReportOrigin(
                cluster.unwrap(NextvalConnection.class).client().clusterId()
                        + " at "
                        + ShownUrl.of(about.getURL()),
                user,
                "nextval "
                        + ServerVersion.current()
                        + " with a node of version "
                        + about.getDatabaseProductVersion());
    }

    private RowStore newTable() {
        SpillFile<List<String>> rows = new SpillFile<>(Codec.ROW);
        tables.add(rows);
        return new RowStore() {
            @Override
            public void add(List<String> row) {
                rows.add(row);
            }

            @Override
            public Iterator<List<String>> iterator() {
                return rows.iterator();
            }
        };
    }

    /**
     * Builds the report, which is valid until this object is closed. Without sources, it compares
     * nothing.
     *
     * @param acceptsOutside whether the rows outside {@code where} have numbers of their own
     * @param purgedUpTo how far an event log may have been purged; null if the user has not said
     */
    public AuditReport run(
            DocumentSources.Given given,
            KeyOptions keyOptions,
            boolean acceptsOutside,
            @Nullable Long purgedUpTo)
            throws SQLException, IOException {
        long beganMillis = now().toEpochMilli();
        Long settledBefore = given.areEventsOf(definition) ? settled() : null;
        SourceProofs proofs = new SourceProofs();
        List<DocumentSource> sources = new ArrayList<>();
        for (DocumentSource source : given.sources()) {
            sources.add(proofs.watch(source));
        }
        ProgressBar reading = bar("documents");
        try {
            documents.read(
                    new DocumentSources.Given(sources, given.columns(), given.accepted()),
                    definition,
                    Purpose.AUDIT,
                    () -> reading.update(++rows));
        } finally {
            reading.clear();
        }
        List<String> read = proofs.describe();
        WaitingRows waiting = new WaitingRows(report, scope, waitingLimit, streams);
        waiting.check(documents.unnumbered());
        FirstAccounts first = new FirstAccounts(definition);
        KnownNames known = new KnownNames();
        AccountReader reader = readAccounts(first, known);
        if (!definition.equals(Definitions.of(cluster, scope.sequence()))) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "the sequence was renamed, altered or dropped during the audit; run the command again");
        }
        TableRows tableRows = new TableRows(documents.unnumbered());
        KeyComparison keys = new KeyComparison(tableRows, known, keyOptions);
        if (settledBefore != null) {
            deleted = new DeletedEvents(documents.unnumbered().size(), settledBefore, purgedUpTo);
        }
        Comparison comparison =
                new Comparison(
                        report,
                        scope,
                        join,
                        reader,
                        keys,
                        tableRows,
                        waiting,
                        deleted,
                        beganMillis,
                        openLimit.toMillis());
        OldNumbers old =
                new OldNumbers(
                        comparison,
                        report,
                        scope,
                        definition,
                        reader,
                        first,
                        documents.unnumbered(),
                        comparison::mayBePurged);
        try (RowFilter filter = new RowFilter(comparison, old, first, known)) {
            documents.resolve(known, filter);
            visit(old, !sources.isEmpty());
            filter.finish(report, scope);
        }
        old.endCounter();
        tableRows.addUnreadable(report);
        if (!acceptsOutside) {
            tableRows.addRepeatedOutside(cluster, definition, scope, report);
        }
        keys.addUnchecked(report);
        if (deleted != null) {
            deleted.describe(report);
        }
        if (!sources.isEmpty()) {
            comparison.describe(
                    sources.stream().map(DocumentSource::name).collect(Collectors.joining(", ")),
                    documents);
            old.describe();
            keys.describe(report);
            read.forEach(report::note);
            Stream.concat(join.remarks().stream(), documents.remarks().stream())
                    .forEach(remark -> report.note(remark + "."));
        }
        if (reader.hasForgotten(scope)) {
            if (!sources.isEmpty()) {
                report.notCompared("the numbers whose accounts forget() has deleted");
            }
            report.note("Accounts that were deleted with forget() are not reported.");
        }
        return report;
    }

    /**
     * Deletes the accounts that an event log no longer needs, if {@link #run} has passed.
     *
     * @return the last of their numbers; null if there are none
     */
    public @Nullable Long forget() throws SQLException {
        Long upTo = deleted != null && report.passed() ? deleted.lastNeedless() : null;
        if (upTo != null) {
            Jdbc.execute(cluster, "SELECT forget(" + sequenceLiteral() + ", " + upTo + ")");
        }
        return upTo;
    }

    private String sequenceLiteral() {
        return SqlQuotes.literal(scope.sequence().toSql());
    }

    private long settled() throws SQLException {
        return Jdbc.one(
                cluster,
                "SELECT settled(" + sequenceLiteral() + ")",
                row -> Objects.requireNonNullElse(row.getObject(1, Long.class), Long.MIN_VALUE));
    }

    /**
     * Beside a described table, this reads the accounts outside the scope too. They show which of
     * its rows are old, and under which names its numbers were drawn.
     */
    private AccountReader readAccounts(FirstAccounts first, KnownNames known) throws SQLException {
        ProgressBar bar = bar("accounts");
        AccountReader reader =
                new AccountReader(
                        cluster,
                        definition,
                        documents.unnumbered().isEmpty() ? scope : scope.unlimited(),
                        first,
                        account -> {
                            first.add(account);
                            known.add(account);
                            if (scope.includesCounter(account.series(), account.period())) {
                                join.add(account);
                                bar.update(++accounts);
                            }
                        });
        try {
            reader.read();
        } finally {
            bar.clear();
        }
        return reader;
    }

    private void visit(DocumentJoin.Visitor comparison, boolean hasSources) {
        ProgressBar compared = new ProgressBar(terminal(), "accounts checked", accounts);
        join.visit(
                new DocumentJoin.Visitor() {
                    private long done;

                    @Override
                    public void account(ReportedAccount account, boolean hasDocument) {
                        compared.update(++done);
                        if (hasSources) {
                            comparison.account(account, hasDocument);
                        } else {
                            report.add(account);
                        }
                    }

                    @Override
                    public void document(
                            NumberedDocument document, @Nullable ReportedAccount account) {
                        comparison.document(document, account);
                    }

                    @Override
                    public void duplicate(NumberedDocument document, NumberedDocument first) {
                        comparison.duplicate(document, first);
                    }
                });
        compared.clear();
    }

    private ProgressBar bar(String unit) {
        return new ProgressBar(terminal(), unit, -1);
    }

    private PrintWriter terminal() {
        return streams.errTerminal() ? streams.err() : new PrintWriter(Writer.nullWriter());
    }

    /** The cluster's time, with which the times in the accounts compare. */
    public Instant now() throws SQLException {
        String sql = "SELECT now() FROM nextval.placement";
        return Instant.ofEpochMilli(Jdbc.one(cluster, sql, row -> AccountReader.millis(row, 1)));
    }

    @Override
    public void close() {
        join.close();
        documents.close();
        tables.forEach(SpillFile::close);
    }
}
