package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** PostgreSQL's pgbench, whose clients draw from one sequence with a prepared statement. */
record Pgbench(String url, String sequence, Path script) implements Case.Load {
    /** A turn is a count of draws, because pgbench's time limit includes the time to connect. */
    private static final int DRAWS_PER_MILLI = 100;

    private static final int DRAWS_PER_CLIENT_MIN = 20;

    private static final Pattern RESULT =
            Pattern.compile("actually processed: (\\d+).*tps = ([\\d.]+)", Pattern.DOTALL);

    /** Creates the sequence. */
    static Pgbench on(String url, String sequence, Kind kind) throws IOException, SQLException {
        Sql.execute(url, "CREATE SEQUENCE " + sequence + kind.options);
        Path script = Servers.directory("pgbench").resolve(sequence + ".sql");
        Files.writeString(script, "SELECT nextval('" + sequence + "');\n");
        return new Pgbench(url, sequence, script);
    }

    @Override
    public Optional<Target.Turn> turn(int clients, int counters, Duration length) {
        return Optional.of(run(clients, length.toMillis() * DRAWS_PER_MILLI / clients));
    }

    /**
     * Returns a load whose turns last about as long as asked at any speed. Each takes its count of
     * draws from the rate of the previous one, so warm it up twice.
     */
    Case.Load timed() {
        return new Case.Load() {
            private double rate;

            @Override
            public Optional<Target.Turn> turn(int clients, int counters, Duration length) {
                long each = (long) (rate * length.toMillis() / 1_000 / clients);
                Target.Turn turn = run(clients, Math.max(DRAWS_PER_CLIENT_MIN, each));
                rate = turn.rate();
                return Optional.of(turn);
            }

            @Override
            public boolean failed() {
                return false;
            }
        };
    }

    /** Checks that the sequence has advanced by the count that pgbench reports. */
    private Target.Turn run(int clients, long drawsPerClient) {
        long before = draw();
        String report =
                Servers.run(
                        "pgbench",
                        List.of(
                                "pgbench",
                                "--no-vacuum",
                                "--protocol=prepared",
                                "--client=" + clients,
                                "--jobs=" + Runtime.getRuntime().availableProcessors(),
                                "--transactions=" + drawsPerClient,
                                "--file=" + script,
                                url.substring("jdbc:".length())));
        Matcher result = RESULT.matcher(report);
        if (!result.find()) {
            throw new IllegalStateException("pgbench has reported no rate: " + report);
        }
        Features.expect("numbers of pgbench", Long.parseLong(result.group(1)), draw() - before - 1);
        return new Target.Turn(Double.parseDouble(result.group(2)), Double.NaN);
    }

    /** Always false, because a turn that fails throws. */
    @Override
    public boolean failed() {
        return false;
    }

    private long draw() {
        try {
            return Sql.next(url, sequence);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
