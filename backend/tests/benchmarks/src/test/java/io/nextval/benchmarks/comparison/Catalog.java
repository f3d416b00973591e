package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Times DDL and catalog queries from one caller, in a small catalog and then in a large one. */
final class Catalog {
    private static final Pattern GENERATED_NAME = Pattern.compile("\\bn[0-9a-f]+\\b");

    private final Features features;
    private final int small;

    /** The sequences. The sequence {@code inv} has a series and a key with each of these names. */
    private List<String> names = List.of();

    /** How many of the sequences DDL has changed. */
    private int changed;

    private enum Kind {
        FIND(
                "find a sequence",
                "SELECT sequencename FROM pg_sequences WHERE sequencename = {name}",
                "GET /v1/sequences/{name}"),
        LIST(
                "list the sequences",
                "SELECT sequencename, last_value FROM pg_sequences",
                "GET /v1/sequences"),
        SERIES(
                "list the series",
                "SELECT series, last_value FROM nextval.series WHERE sequence_name = 'inv'",
                ""),
        ACCOUNT(
                "find an account",
                "SELECT key, state FROM nextval.numbers WHERE sequence_name = 'inv' AND key = {key}",
                ""),
        ALTER("ALTER SEQUENCE", "ALTER SEQUENCE {sequence} INCREMENT 2", ""),
        DROP("DROP SEQUENCE", "DROP SEQUENCE {sequence}", ""),
        CREATE("CREATE SEQUENCE", "CREATE SEQUENCE {sequence}", "PUT /v1/sequences/{sequence}");

        final String title;
        private final String sql;
        private final String http;

        Kind(String title, String sql, String http) {
            this.title = title;
            this.sql = sql;
            this.http = http;
        }

        boolean isDdl() {
            return !sql.startsWith("SELECT");
        }

        boolean isList() {
            return this == LIST || this == SERIES;
        }

        Operation operation() {
            return new Operation(sql, http);
        }
    }

    private record Step(Kind kind, Port port) {
        String name() {
            return kind.title + ", " + port.title;
        }
    }

    Catalog(Features features) {
        this.features = features;
        this.small = features.effort.size(500);
    }

    void measure() throws Exception {
        List<Step> steps = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            kind.operation().ports().forEach(port -> steps.add(new Step(kind, port)));
        }
        steps.removeIf(step -> !features.table.selects(step.name()));
        if (steps.isEmpty()) {
            return;
        }
        Map<Step, Double> unusedWarmUp = rates(steps, small);
        Map<Step, Double> inSmall = rates(steps, small);
        for (Map.Entry<Step, Double> inLarge :
                rates(steps, small * FeatureTable.GROWTH).entrySet()) {
            Step step = inLarge.getKey();
            String input =
                    step.kind == Kind.SERIES || step.kind == Kind.ACCOUNT ? "series" : "sequences";
            String unit = step.kind.isList() ? "rows" : "calls";
            features.table.put(
                    new FeatureTable.Row(step.name(), small, input, unit),
                    inSmall.getOrDefault(step, Double.NaN),
                    inLarge.getValue());
        }
    }

    private Map<Step, Double> rates(List<Step> steps, int size) throws Exception {
        Nextval nextval = features.cluster();
        nextval.dropSequences();
        names = features.inputs.names(size);
        changed = 0;
        Nextval.forEach(nextval.url(), names, "CREATE SEQUENCE %s");
        nextval.createInvoiceNumbers("inv", true);
        try (Connection connection = DriverManager.getConnection(nextval.url());
                PreparedStatement draw = connection.prepareStatement(Nextval.nextcode("inv"))) {
            for (String name : names) {
                draw.setString(1, name);
                draw.setString(2, name);
                draw.addBatch();
            }
            draw.executeBatch();
        }
        Map<Step, Double> rates = new LinkedHashMap<>();
        for (Step step : steps) {
            try (Client client = nextval.clients(step.port, step.kind.isDdl()).call()) {
                double calls = 1 / medianSeconds(step, client);
                rates.put(step, step.kind.isList() ? calls * size : calls);
            }
        }
        return rates;
    }

    /** Repeats a step for a turn, or until it could have changed a tenth of the small catalog. */
    private double medianSeconds(Step step, Client client) throws Exception {
        Kind kind = step.kind;
        String url = features.cluster().url();
        String count = "SELECT count(*) FROM pg_sequences WHERE increment_by = 1";
        int unchanged = Integer.parseInt(Sql.rows(url, count).get(0));
        DoubleStream.Builder seconds = DoubleStream.builder();
        long end = System.nanoTime() + features.turn().toNanos();
        Client.Call query = kind.isDdl() ? null : client.prepare(kind.operation());
        int calls = 0;
        for (; calls < small / 10 && (calls < 3 || System.nanoTime() - end < 0); calls++) {
            String name = nameFor(kind);
            Client.Call call = query != null ? query : client.prepare(ddl(kind, name));
            long start = System.nanoTime();
            List<String> rows = call.run(name);
            seconds.add((System.nanoTime() - start) / 1e9);
            if (!kind.isDdl()) {
                Features.expect(
                        step.name(),
                        kind.isList() ? names.size() : 1,
                        found(rows, kind.isList() ? "" : name));
            }
        }
        int change = !kind.isDdl() ? 0 : kind == Kind.CREATE ? calls : -calls;
        Features.expect(step.name(), List.of("" + (unchanged + change)), Sql.rows(url, count));
        return Page.median(seconds.build().toArray());
    }

    /** DDL gets a sequence that no other statement has changed. */
    private String nameFor(Kind kind) {
        if (kind == Kind.CREATE) {
            return features.inputs.name();
        }
        return kind.isDdl() ? names.get(changed++) : features.inputs.anyOf(names);
    }

    /** DDL takes its name as an identifier, which is neither a parameter nor a literal. */
    private static Operation ddl(Kind kind, String name) {
        return new Operation(kind.sql.replace("{sequence}", name), kind.http);
    }

    /** Counts the different generated names in a result that begin with the prefix. */
    private static int found(List<String> rows, String prefix) {
        return (int)
                GENERATED_NAME
                        .matcher(String.join(" ", rows))
                        .results()
                        .map(MatchResult::group)
                        .filter(name -> name.startsWith(prefix))
                        .distinct()
                        .count();
    }
}
