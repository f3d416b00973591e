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

    private static final Pattern RESULT =
            Pattern.compile("actually processed: (\\d+).*tps = ([\\d.]+)", Pattern.DOTALL);

    /** Creates the sequence. */
    static Pgbench on(String url, String sequence) throws IOException, SQLException {
        Sql.execute(url, "CREATE SEQUENCE " + sequence);
        Path script = Servers.directory("pgbench").resolve(sequence + ".sql");
        Files.writeString(script, "SELECT nextval('" + sequence + "');\n");
        return new Pgbench(url, sequence, script);
    }

    /** Checks that the sequence has advanced by the count that pgbench reports. */
    @Override
    public Optional<Target.Turn> turn(int clients, int counters, Duration length) {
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
                                "--transactions=" + length.toMillis() * DRAWS_PER_MILLI / clients,
                                "--file=" + script,
                                url.substring("jdbc:".length())));
        Matcher result = RESULT.matcher(report);
        if (!result.find()) {
            throw new IllegalStateException("pgbench has reported no rate: " + report);
        }
        Features.expect("numbers of pgbench", Long.parseLong(result.group(1)), draw() - before - 1);
        return Optional.of(new Target.Turn(Double.parseDouble(result.group(2)), Double.NaN));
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
