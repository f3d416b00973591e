package io.nextval.server.fault;

import io.nextval.testkit.SourceTree;

import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The Prometheus queries of the shipped Grafana dashboard. */
final class Dashboard {
    private static final Path FILE = SourceTree.ASSEMBLY.resolve("conf/grafana/nextval.json");

    private Dashboard() {}

    /**
     * The queries that a cluster answers without any numbering, for this job and the last few
     * seconds.
     */
    static List<String> queries(String job) throws IOException {
        // JSON is YAML as well.
        Map<String, Object> dashboard = new Yaml().load(Files.readString(FILE));
        return all(dashboard, "panels").stream()
                .flatMap(panel -> all(panel, "targets").stream())
                .map(target -> Objects.requireNonNull(target.get("expr")).toString())
                .filter(query -> !query.matches(".*nextval_(documents|numbering)_.*"))
                .map(query -> query.replace("$job", job).replace("$__rate_interval", "20s"))
                .toList();
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> all(Map<String, Object> of, String name) {
        return (List<Map<String, Object>>) of.getOrDefault(name, List.of());
    }
}
