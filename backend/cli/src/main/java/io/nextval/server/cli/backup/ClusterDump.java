package io.nextval.server.cli.backup;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.backup.live.AccountPages;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.DumpPages;
import io.nextval.server.cli.backup.live.KeyPages;
import io.nextval.server.cli.backup.live.RenamedException;
import io.nextval.server.cli.backup.live.TransferMark;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.position.Rate;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.cli.backup.records.RecordSpool;
import io.nextval.server.command.value.PackedKeys;
import io.nextval.server.state.value.Grid;
import io.nextval.server.text.PlainText;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.wire.optimizers.RangeMark;

import java.io.IOException;
import java.io.Writer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes a cluster as a script, a page of its sequences at a time.
 *
 * <p>An object is read before the objects that it may refer to: sequences before schemas, and both
 * before users. So the script creates every object before it refers to it, even one that a client
 * created during the dump.
 *
 * <p>The script never sets a position. CREATE SEQUENCE specifies where a sequence continues, and
 * fails if it exists; an exhausted sequence then skips its last value. So no load moves a sequence
 * backward. {@link CounterDump} writes the counters of sequences with series or periods, which only
 * move forward too.
 *
 * <p>Each sequence is created as LOADING, and its last statement ends that. So an interrupted load
 * leaves no sequence that issues numbers without its counters, keys and accounts.
 *
 * <p>An ordered sequence is created as a strict one, and then altered; see {@link DumpedKinds}.
 *
 * <p>Keys are read before accounts, so that every key in the dump has its account there. Those of a
 * sequence that is summarized are written after its accounts, see {@link KeyPages#followAccounts}.
 */
public final class ClusterDump {
    private static final int NAMES_SHOWN_MAX = 5;

    private final Connection cluster;
    private final DumpPages pages;
    private final DumpMargin margin;
    private final ChecksumWriter out;
    private final RecordSink script;
    private final List<AccountPages.Source> withAccounts = new ArrayList<>();
    private final Map<QualifiedName, SequenceDefinition> withCounters = new LinkedHashMap<>();
    private final Set<QualifiedName> keysLast = new HashSet<>();
    private final Instant begun = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final Set<String> users = new HashSet<>();
    private final Set<String> schemas = new HashSet<>();
    private final NameSample cut = new NameSample();
    private final NameSample damaged = new NameSample();
    private final NameSample unfinished = new NameSample();

    /** The sequences whose load ends with the dump, after their keys, accounts and counters. */
    private final List<QualifiedName> endLast = new ArrayList<>();

    /** The lines of {@link DumpPositions}. */
    private final StringBuilder exactPositions = new StringBuilder();

    private long sequences;

    /** The first few of some sequences, and how many there are. */
    private static final class NameSample {
        private final List<String> first = new ArrayList<>();
        private long count;

        void add(QualifiedName name) {
            if (count++ < NAMES_SHOWN_MAX) {
                first.add(name.toSql());
            }
        }

        /** The names between two texts, as a line; empty if there are none. */
        String line(String before, String after) {
            long more = count - first.size();
            return count == 0
                    ? ""
                    : before
                            + PlainText.oneLine(String.join(", ", first))
                            + (more > 0 ? " and " + more + " more" : "")
                            + after
                            + "\n";
        }
    }

    private ClusterDump(Connection cluster, DumpMargin margin, Writer out) {
        this.cluster = cluster;
        this.pages = new DumpPages(cluster);
        this.margin = margin;
        this.out = new ChecksumWriter(out);
        this.script = RecordSink.script(this.out);
    }

    /**
     * Writes the whole cluster, or nothing if it cannot be read.
     *
     * @return advice for the operator; empty if there is none
     * @throws SQLException 42501 if the user is neither a superuser nor the dump user
     * @throws RenamedException if a rename invalidated the output, which then lacks its last line
     */
    public static String write(Connection cluster, DumpMargin margin, Writer out)
            throws SQLException, IOException {
        ClusterDump dump = new ClusterDump(cluster, margin, out);
        dump.write();
        return dump.advice();
    }

    private void write() throws SQLException, IOException {
        List<DumpPages.Item> ids = pages.all("cluster");
        TransferMark start = TransferMark.read(cluster);
        List<DumpPages.Sequence> page = pages.sequences("", "");
        List<DumpPages.Item> newSchemas = unwritten("schema", schemas);
        List<DumpPages.Item> newUsers = unwritten("user", users);
        out.write(
                DumpMarks.FIRST
                        + "taken "
                        + begun
                        + "; "
                        + margin.words()
                        + DumpMarks.CHECKED
                        + "\n"
                        + "-- To restore it: nextval restore --dump FILE\n"
                        + DumpPositions.MAY_BE_REFUSED
                        + "\n");
        for (DumpPages.Item id : ids) {
            out.write(DumpMarks.CLUSTER + id.name() + "\n" + DumpPositions.MARK + "\n");
        }
        writeAll(newUsers);
        writeAll(newSchemas);
        while (!page.isEmpty()) {
            for (DumpPages.Sequence sequence : page) {
                write(sequence);
            }
            DumpPages.Sequence last = page.get(page.size() - 1);
            page = pages.sequences(last.schema(), last.item().name());
            newSchemas = unwritten("schema", schemas);
            writeAll(unwritten("user", users));
            writeAll(newSchemas);
        }
        writeRecords();
        for (QualifiedName name : endLast) {
            alter(name, SequenceOptions.NONE.withLoading(false));
        }
        out.write(DumpPositions.MARK + "\n" + exactPositions);
        RenamedException.check(cluster, start);
        String checksum = out.checksum();
        out.write(
                DumpMarks.LAST
                        + counted(users.size(), "user")
                        + ", "
                        + counted(schemas.size(), "schema")
                        + ", "
                        + counted(sequences, "sequence")
                        + DumpMarks.CHECKSUM
                        + checksum
                        + "\n");
    }

    /** After the sequences: a load leaves out a key whose number is beyond its sequence. */
    private void writeRecords() throws SQLException, IOException {
        CounterDump counters = new CounterDump(cluster, margin.values(), reason());
        try (RecordSpool held = new RecordSpool()) {
            KeyPages.read(
                    cluster,
                    keys -> {
                        boolean ofCounters = PackedKeys.isTagged(keys.packed());
                        if (ofCounters
                                ? withCounters.containsKey(keys.name())
                                : keysLast.contains(keys.name())) {
                            held.take(keys);
                        } else if (!ofCounters) {
                            script.take(keys);
                        }
                    });
            for (Map.Entry<QualifiedName, SequenceDefinition> sequence : withCounters.entrySet()) {
                QualifiedName name = sequence.getKey();
                if (counters.write(name, name, sequence.getValue(), script)) {
                    cut.add(name);
                }
            }
            AccountPages accounts = new AccountPages(cluster);
            for (AccountPages.Source source : withAccounts) {
                accounts.read(source, source.name(), reason(), script);
            }
            held.read(script);
            exactPositions.append(counters.exactPositions());
        }
    }

    private String reason() {
        return "margin of a restore from the dump of " + begun;
    }

    private static String counted(long count, String what) {
        return count + " " + what + (count == 1 ? "" : "s");
    }

    private List<DumpPages.Item> unwritten(String kind, Set<String> written) throws SQLException {
        List<DumpPages.Item> items = pages.all(kind);
        items.removeIf(item -> !written.add(item.name()));
        return items;
    }

    private void writeAll(List<DumpPages.Item> items) throws IOException {
        for (DumpPages.Item item : items) {
            out.write(item.create().isEmpty() ? "" : item.create() + ";\n");
            out.write(item.more());
        }
    }

    private void write(DumpPages.Sequence sequence) throws SQLException, IOException {
        CreateSequence create;
        SequenceDefinition definition;
        try {
            CreateSequence shown = (CreateSequence) Parser.parseStored(sequence.item().create());
            create = Definitions.withSecret(cluster, Definitions.withoutLeaderBlocks(shown));
            definition = create.options().resolve();
        } catch (SqlException e) {
            throw new IOException(
                    "the node runs a newer version, and returned a statement that this"
                            + " command cannot parse: "
                            + e,
                    e);
        } catch (SQLException e) {
            if (SqlState.UNDEFINED_TABLE.equals(e.getSQLState())) {
                return; // dropped since its page was read
            }
            throw e;
        }
        sequences++;
        long skipped = marginOf(sequence, definition);
        Position position =
                new PositionRule(definition, skipped)
                        .continued(sequence.lastValue(), sequence.called());
        boolean derivable = skipped == margin.values() && !definition.cycle() && !position.ended();
        if (!derivable
                || !sequence.rate().equals(Rate.NONE)
                || DumpPositions.mustRecord(sequence.id())) {
            exactPositions.append(DumpPositions.line(sequence));
        }
        boolean counters = definition.numbering().hasCounters();
        boolean records = counters || definition.accounts() || sequence.hasKeys();
        // No margin covers the ranges that are given later, so a script must not complete it.
        boolean ranged = hasRanges(sequence);
        if (counters) {
            createLoading(create.name(), create.options());
            out.write(sequence.item().more());
            withCounters.put(create.name(), definition);
        } else {
            writePlain(sequence, create, definition, position);
            // START was the position so far. From here on, RESTART begins where it does in the
            // source.
            alter(
                    create.name(),
                    SequenceOptions.NONE
                            .withStart(definition.start())
                            .withLoading(
                                    (records || ranged || definition.loading()) ? null : false));
        }
        if (definition.loading()) {
            unfinished.add(create.name());
        } else if (records && !ranged) {
            endLast.add(create.name());
        }
        if (sequence.damaged()) {
            damaged.add(create.name());
        }
    }

    /** The comment is the last of the statements about a sequence. */
    private static boolean hasRanges(DumpPages.Sequence sequence) throws IOException {
        String more = sequence.item().more();
        int start = (";\n" + more).indexOf(";\nCOMMENT ON SEQUENCE ");
        try {
            return start >= 0
                    && Parser.parseStored(more.substring(start, more.lastIndexOf(';')))
                            instanceof CommentOnSequence last
                    && RangeMark.isIn(last.comment());
        } catch (SqlException e) {
            throw new IOException("cannot read the comment of " + sequence.name().toSql(), e);
        }
    }

    private long marginOf(DumpPages.Sequence sequence, SequenceDefinition definition) {
        MarginRule.Known known =
                new MarginRule.Known(
                        definition,
                        sequence.lastValue(),
                        sequence.called(),
                        sequence.hasKeys(),
                        sequence.rate(),
                        Duration.ZERO,
                        margin.values());
        return margin.kind() == DumpMargin.Kind.DEFAULT && known.isOfIds()
                ? MarginRule.byDefault(known).values()
                : margin.values();
    }

    private void writePlain(
            DumpPages.Sequence sequence,
            CreateSequence create,
            SequenceDefinition definition,
            Position position)
            throws IOException {
        createLoading(create.name(), create.options().withStart(position.value()));
        if (position.ended()) {
            out.write(
                    "SELECT advance("
                            + SqlQuotes.literal(create.name().toSql())
                            + ", "
                            + position.value()
                            + ", "
                            + SqlQuotes.literal(reason())
                            + ");\n");
        }
        if (KeyPages.followAccounts(definition)) {
            keysLast.add(new QualifiedName(sequence.schema(), sequence.item().name()));
        }
        if (definition.accounts()) {
            Position now =
                    new PositionRule(definition, 0)
                            .continued(sequence.lastValue(), sequence.called());
            long step = definition.increment();
            Long last =
                    position.ended()
                            ? (Long) position.value()
                            : new Grid(position.value(), -Long.signum(step))
                                    .after(position.value());
            if (last != null) {
                withAccounts.add(
                        new AccountPages.Source(
                                new QualifiedName(sequence.schema(), sequence.item().name()),
                                step,
                                now.ended() ? null : (Long) now.value(),
                                last));
            }
        }
        out.write(sequence.item().more());

        if (position.cut()) {
            cut.add(create.name());
        }
    }

    private void createLoading(QualifiedName name, SequenceOptions options) throws IOException {
        out.write(new CreateSequence(name, false, options.withLoading(true)).toSql() + ";\n");
    }

    private void alter(QualifiedName name, SequenceOptions options) throws IOException {
        out.write(new AlterSequence(name, false, options, null).toSql() + ";\n");
    }

    private String advice() {
        return (cut.line(
                                "The margin of "
                                        + margin.values()
                                        + (margin.isExact() ? "" : " or more")
                                        + " covers all remaining values of these sequences"
                                        + (withCounters.isEmpty()
                                                ? ""
                                                : " or of some of their counters")
                                        + ", so they are exhausted in the dump: ",
                                ". Widen their bounds, or give nextval restore their documents or a smaller --margin.")
                        + damaged.line(
                                "These sequences are damaged: ",
                                ". The dump has them as a repair would leave them, with one account for each number. nextval status shows how to repair them.")
                        + unfinished.line(
                                "These sequences are still LOADING, and will be so after a restore: ",
                                ". Finish their import."))
                .strip();
    }
}
