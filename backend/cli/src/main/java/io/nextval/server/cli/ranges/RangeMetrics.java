package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ranges.Round.Result;
import io.nextval.server.cli.service.MetricPage;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** The metrics of a {@link RangeService}. Thread-safe. */
final class RangeMetrics {
    private static final String PREFIX = "nextval_ranges_";

    private final Map<String, Long> sizes = new LinkedHashMap<>();
    private final Map<String, Long> left = new LinkedHashMap<>();
    private final Map<String, Double> used = new LinkedHashMap<>();
    private final Map<String, Integer> databases = new LinkedHashMap<>();
    private boolean hasCluster;
    private int problems;
    private long moves;
    private long repairs;
    private long lastRepair;
    private long lastExhausted;
    private long lastRound = Instant.now().getEpochSecond();

    synchronized void repaired() {
        repairs++;
        lastRepair = Instant.now().getEpochSecond();
    }

    /**
     * Takes the state after a round.
     *
     * @param round null if it could not begin
     */
    synchronized void ended(@Nullable Round round, int problemCount) {
        problems = problemCount;
        lastRound = Instant.now().getEpochSecond();
        if (round == null) {
            return;
        }
        hasCluster = round.hasCluster();
        moves += round.moves();
        lastExhausted = round.hasExhausted() ? lastRound : lastExhausted;
        sizes.clear();
        left.clear();
        used.clear();
        databases.clear();
        for (Database database : round.databases()) {
            databases.merge(
                    MetricPage.labels("database", database.toString()),
                    round.members().down().contains(database) ? 0 : 1,
                    Math::min);
        }
        round.results().forEach(this::add);
    }

    private void add(Result result) {
        used.put(
                MetricPage.labels("sequence", result.reading().name().toSql()),
                (double) result.plan().top() / result.plan().limit());
        for (Holding holding : result.reading().holdings()) {
            Span range = holding.claim();
            if (range != null) {
                String labels =
                        MetricPage.labels(
                                "database",
                                holding.member().site().shown(),
                                "sequence",
                                holding.member().sequence().name().toSql());
                sizes.merge(labels, range.size(), Math::max);
                left.merge(labels, holding.left(), Math::min);
            }
        }
    }

    synchronized String page() {
        MetricPage page = new MetricPage();
        page.add(PREFIX + "ids", "The size of the range", sizes);
        page.add(PREFIX + "ids_left", "The unused ids of the range", left);
        page.add(
                PREFIX + "used_ratio",
                "The share of the narrowest column's ids that is taken",
                used);
        page.add(PREFIX + "database_up", "1 if the last round has read the database", databases);
        add(page, "cluster_up", "1 if the last round has reached the cluster", hasCluster ? 1 : 0);
        add(page, "problems", "The problems that the last round has left", problems);
        add(page, "moves_total", "The ranges that this process has given", moves);
        add(page, "repairs_total", "This process's reports of repeated ids", repairs);
        add(page, "repair_timestamp_seconds", "The time of the last such report, or 0", lastRepair);
        add(
                page,
                "exhausted_timestamp_seconds",
                "When a range was last found at its end, or 0",
                lastExhausted);
        add(page, "round_timestamp_seconds", "The end of the last round, or the start", lastRound);
        return page.toString();
    }

    private static void add(MetricPage page, String name, String help, long value) {
        page.add(PREFIX + name, help, Map.of("", value));
    }
}
