package io.nextval.server.cli.importing;

import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.cli.importing.source.FileSource;
import io.nextval.server.cli.importing.source.Finding;
import io.nextval.server.cli.importing.source.IdRange;
import io.nextval.server.cli.importing.source.RangedSequence;
import io.nextval.server.cli.importing.source.ReadOptions;
import io.nextval.server.cli.importing.source.Source;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Imports from several databases or dumps, such as the shards of one application. The sequences of
 * one name become one, which continues past all of them. Nothing is written until every source has
 * been read. One thread.
 */
public final class SeveralSources implements AutoCloseable {
    private static final int WARNINGS_MAX = 20;
    private static final String PAGE = "See docs/reference/cut-over.md#ids-that-already-overlap.";

    private final List<String> schemas;
    private final ReadOptions reading;
    private final List<Connection> connections = new ArrayList<>();
    private final List<SourceDatabase> databases = new ArrayList<>();
    private final List<String> origins = new ArrayList<>();

    /** By the name in the cluster, in the order of the sources. */
    private final Map<String, List<Share>> shares = new LinkedHashMap<>();

    private final IdFileText idFile = new IdFileText();
    private final List<String> overlapping = new ArrayList<>();
    private final List<String> suspected = new ArrayList<>();
    private final List<String> overrun = new ArrayList<>();

    /**
     * Creates an import without sources.
     *
     * @param schemas to read in each source; empty for its default
     */
    public SeveralSources(List<String> schemas, ReadOptions reading) {
        this.schemas = schemas;
        this.reading = reading;
    }

    /** The refusal of a Nextval cluster or dump, whose keys and accounts cannot be merged. */
    public static StartupException notAlone(String source) {
        return StartupException.usage(
                source
                        + " has the sequences of a Nextval cluster, which cannot be merged with other sources; import it with a command of its own");
    }

    /** Reads a database, and keeps its connection to compare ids. */
    public void add(SourceDatabase database) throws IOException {
        Connection connection = database.connect();
        connections.add(connection);
        databases.add(database);
        String origin = unique(database.shown());
        try {
            Source source = Source.of(connection);
            if (source.isNextval()) {
                throw notAlone(origin);
            }
            List<Finding> findings = source.read(schemas, reading);
            idFile.add(database, source, findings);
            for (Finding finding : findings) {
                String name = finding.name();
                add(
                        new Share(
                                origin,
                                finding,
                                source.ids(name),
                                null,
                                source.sqlName(name),
                                source.counter(name)));
            }
        } catch (SQLException e) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "nothing was written, because "
                            + origin
                            + " cannot be read: "
                            + database.words(e)
                            + " ("
                            + e.getSQLState()
                            + ")",
                    e);
        }
    }

    /** Adds a dump, or a folder of migrations. */
    public void add(String name, Dump dump) {
        String origin = unique(name);
        FileSource file = new FileSource(dump, reading);
        for (Finding finding : file.read(schemas)) {
            add(new Share(origin, finding, null, file.range(finding), null, null));
        }
    }

    private void add(Share share) {
        shares.computeIfAbsent(share.finding().name(), name -> new ArrayList<>()).add(share);
    }

    /** Two URLs may differ only in the properties, which are not shown. */
    private String unique(String name) {
        String origin =
                origins.contains(name) ? name + " (source " + (origins.size() + 1) + ")" : name;
        origins.add(origin);
        return origin;
    }

    /** The names of the sources, in their order and without passwords. */
    public List<String> origins() {
        return origins;
    }

    /** Returns the id file of the sources that are databases. */
    public List<String> idFile(Connection target) throws SQLException {
        return idFile.lines(new TargetCluster(target).schema());
    }

    /**
     * Compares the ids of the sources, and then imports. Returns one outcome for each name.
     *
     * @param caps receives the statements for the sources; null if none are wanted
     */
    public List<Outcome> write(Connection target, ImportOptions options, @Nullable Caps caps)
            throws SQLException {
        TargetCluster cluster = new TargetCluster(target);
        List<Finding> findings = new ArrayList<>();
        Map<String, String> refusals = new HashMap<>();
        Map<String, List<String>> remarks = new HashMap<>();
        for (Map.Entry<String, List<Share>> named : shares.entrySet()) {
            String name = named.getKey();
            MergedSequence merged = MergedSequence.of(name, named.getValue(), origins.size() > 1);
            if (caps != null) {
                merged = caps.prepare(merged, named.getValue(), cluster, options.margin());
            }
            findings.add(merged.finding());
            List<String> own = new ArrayList<>(merged.remarks());
            remarks.put(name, own);
            String refusal = merged.refusal();
            if (refusal != null) {
                refusals.put(name, refusal);
            } else if (named.getValue().size() > 1 && reading.compareColumns()) {
                compare(name, named.getValue(), own);
                if (options.liftCaps() && merged.finding() instanceof SourceSequence sequence) {
                    checkRanges(sequence, cluster.place(name), named.getValue());
                }
            }
        }
        Importer importer = new Importer(cluster, options, refusals, Map.of());
        List<Outcome> outcomes = new ArrayList<>();
        for (Outcome outcome : Importer.write(findings, importer)) {
            List<String> more = remarks.getOrDefault(outcome.name(), List.of());
            outcomes.add(more.isEmpty() ? outcome : outcome.with(String.join("; ", more)));
            List<Share> own = shares.getOrDefault(outcome.name(), List.of());
            if (caps != null
                    && own.stream().noneMatch(share -> share.finding() instanceof RangedSequence)) {
                caps.add(outcome, own);
            }
        }
        return outcomes;
    }

    private void compare(String name, List<Share> all, List<String> remarks) {
        try {
            Overlap overlap = Overlap.of(all, null);
            note(name, overlap.found(), overlapping, remarks);
            note(name, overlap.suspected(), suspected, remarks);
        } catch (SQLException e) {
            note(name, notCompared(e), suspected, remarks);
        }
    }

    /** Each source has its own range above the cap, so a common id there is a new duplicate. */
    private void checkRanges(SourceSequence sequence, @Nullable Place place, List<Share> all) {
        if (place == null || !Importer.isCapped(sequence, place)) {
            return;
        }
        IdRange above =
                new IdRange(
                        BigInteger.valueOf(place.maximum() + 1),
                        BigInteger.valueOf(Long.MAX_VALUE));
        String found;
        try {
            found = Overlap.of(all, above).found();
        } catch (SQLException e) {
            found = notCompared(e);
        }
        note(sequence.name(), found, overrun, new ArrayList<>());
    }

    private String notCompared(SQLException e) {
        Exception masked = e;
        for (SourceDatabase database : databases) {
            masked = new SQLException(database.words(masked));
        }
        return "its ids could not be compared: " + masked.getMessage();
    }

    /** Whether the cut-over that this import ends has, or may have, repeated an id. */
    public boolean hasOverrun() {
        return !overrun.isEmpty();
    }

    private static void note(
            String name, String text, List<String> warnings, List<String> remarks) {
        if (!text.isEmpty()) {
            warnings.add("  " + name + ": " + text);
            remarks.add(text);
        }
    }

    /** The lines that tell the user about overlapping ids, after {@link #write}. */
    public List<String> verdict() {
        if (origins.size() == 1) {
            return List.of();
        } else if (!reading.compareColumns()) {
            return List.of(
                    "With --no-columns, the import does not compare the ids of the sources. Compare them yourself, unless you already have.");
        } else if (overlapping.isEmpty() && suspected.isEmpty() && overrun.isEmpty()) {
            return List.of("The import found no overlapping ids.");
        }
        List<String> lines = new ArrayList<>();
        list(
                lines,
                overrun,
                "Action is needed: old instances seem to have passed the end of their range, and to have repeated ids during the cut-over. ");
        list(
                lines,
                overlapping,
                "Action is needed if the existing ids must be unique across the sources: some already overlap, and the import changes no row. ");
        list(
                lines,
                suspected,
                "Action is needed if the existing ids must be unique across the sources: compare those of these sequences yourself, because the import could not read them. ");
        return lines;
    }

    private static void list(List<String> lines, List<String> warnings, String heading) {
        if (!warnings.isEmpty()) {
            lines.add(heading + PAGE);
            warnings.stream().limit(WARNINGS_MAX).forEach(lines::add);
        }
        if (warnings.size() > WARNINGS_MAX) {
            lines.add(
                    "  and " + (warnings.size() - WARNINGS_MAX) + " more, which the report lists");
        }
    }

    @Override
    public void close() throws SQLException {
        SQLException failure = null;
        for (Connection connection : connections) {
            try {
                connection.close();
            } catch (SQLException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
