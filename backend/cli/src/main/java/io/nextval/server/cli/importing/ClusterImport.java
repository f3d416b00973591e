package io.nextval.server.cli.importing;

import io.nextval.server.cli.importing.source.Finding;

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

            Map<String, SequenceLoad> loads = records.loads(options);
            Map<String, String> refusals = new HashMap<>();
            RecordCheck.refusals(records, target, name -> cluster.schema().equals(name.schema()))
                    .forEach((name, why) -> refusals.put(name.name(), why));
            refusals.putAll(records.refusals());
            List<Outcome> outcomes =
                    Importer.write(findings, new Importer(cluster, options, refusals, loads));
            if (options.dryRun()) {
                return outcomes;
            }
            outcomes.addAll(RecordCopy.copy(records, Lanes.of(target), loads.values()));
            if (records.keysDenied()) {
                outcomes.add(
                        Outcome.remark(
                                "keys",
                                "keys",
                                Outcome.Kind.LEFT_ALONE,
                                "only a superuser of the source can read them"));
            }
            return outcomes;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use a temporary file: " + e.getMessage(), e);
        }
    }
}
