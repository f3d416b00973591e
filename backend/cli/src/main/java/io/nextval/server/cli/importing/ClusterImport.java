package io.nextval.server.cli.importing;

import io.nextval.sql.QualifiedName;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Imports from another Nextval cluster: positions, counters, all options, quotas, keys and
 * accounts.
 */
final class ClusterImport {
    private ClusterImport() {}

    /**
     * @throws SQLException if a cluster cannot be read; then nothing was written
     */
    static List<Outcome> run(
            Connection source, List<Finding> findings, Connection target, ImportOptions options)
            throws SQLException {
        TargetCluster cluster = new TargetCluster(target);
        try (ClusterRecords records = new ClusterRecords(source, findings, cluster.schema())) {
            return run(records, findings, target, cluster, options);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use a temporary file: " + e.getMessage(), e);
        }
    }

    private static List<Outcome> run(
            ClusterRecords records,
            List<Finding> findings,
            Connection target,
            TargetCluster cluster,
            ImportOptions options)
            throws SQLException, IOException {
        Map<QualifiedName, CounterImport> counters = records.readCounters(options);
        Map<QualifiedName, String> refusals =
                new HashMap<>(
                        RecordCheck.refusals(
                                records, target, name -> cluster.schema().equals(name.schema())));
        refusals.putAll(records.refusals());
        List<Outcome> outcomes =
                Importer.write(
                        findings,
                        new Importer(cluster, options, records.definitions(), refusals, counters));
        if (options.dryRun()) {
            return outcomes;
        }
        Map<QualifiedName, Outcome> imported = new HashMap<>();
        outcomes.forEach(
                outcome ->
                        imported.put(new QualifiedName(cluster.schema(), outcome.name()), outcome));
        outcomes.addAll(RecordCopy.copy(records, target, imported, counters));
        try {
            for (String sql :
                    records.quotas(
                            name ->
                                    imported.containsKey(name)
                                            && imported.get(name).kind() == Outcome.Kind.CREATED)) {
                cluster.execute(sql);
            }
        } catch (SQLException e) {
            outcomes.add(remark("quotas", Outcome.Kind.FAILED, SourceReader.reason(e)));
        }
        if (records.keysDenied()) {
            outcomes.add(
                    remark(
                            "keys",
                            Outcome.Kind.LEFT_ALONE,
                            "only a superuser of the source can read them"));
        }
        return outcomes;
    }

    private static Outcome remark(String what, Outcome.Kind kind, String detail) {
        return new Outcome(what, what, null, null, null, kind, null, detail);
    }
}
