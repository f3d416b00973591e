package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.timeouts.Timeouts;

import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** {@code nextval number} says at which number the readers of an event log wait, and why. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
final class StallsIT {
    @Test
    void theMetricsAndTheLogNameEachCause(@TempDir Path directory) throws Exception {
        try (Servers servers = new Servers(directory)) {
            AttachedLog orders = AttachedLog.create(servers, "events", "orders", false);
            AttachedLog payments = AttachedLog.create(servers, "events", "payments", true);
            orders.settle(1);
            orders.execute(orders.insertion(orders.draw()));
            UUID lost = payments.draw();
            try (Connection other = DriverManager.getConnection(orders.database());
                    Statement lock = other.createStatement()) {
                orders.execute("ALTER TABLE outbox ADD CONSTRAINT frozen CHECK (number < 2)");
                other.setAutoCommit(false);
                lock.execute("SELECT 1 FROM outbox WHERE id = 2 FOR UPDATE");
                try (Copy copy = new Copy(orders.shop(), payments.option())) {
                    expect(copy, 2, "locked", "row 2 of table outbox in .*/orders is locked");
                    other.rollback();
                    expect(copy, 2, "failing", "cannot store it: .*constraint \"frozen\"");
                    assertThat(copy.metric("nextval_stall_number")).containsExactly(2.0, 0.0);
                    orders.execute("ALTER TABLE outbox DROP CONSTRAINT frozen");

                    expect(copy, 3, "no_row", "no described table has its key " + lost);
                    servers.relay().cut(true);
                    expect(copy, 3, "unreachable", "may be in table outbox in .*/payments");
                    servers.relay().cut(false);
                    expect(copy, 3, "no_row", "in another table of the sequence.*--void-lost");
                    assertThat(copy.metric("nextval_stall_seconds")).allMatch(each -> each >= 5);

                    assertThat(orders.shop().run(payments.option(), "--void-lost").code()).isZero();
                    eventually(
                            () ->
                                    assertThat(copy.metric("nextval_stall_seconds"))
                                            .containsExactly(0.0, 0.0));
                    assertThat(copy.log()).contains("the readers of public.events can continue");
                    assertThat(warnings(copy, 3)).hasSize(2);
                }
            }
        }
    }

    private static void expect(Copy copy, int number, String cause, String text) {
        eventually(
                () -> {
                    assertThat(copy.get("/metrics"))
                            .as(copy.log())
                            .containsPattern(
                                    "nextval_stall_number\\{.*,cause=\"%s\"} %d.0"
                                            .formatted(cause, number));
                    assertThat(warnings(copy, number))
                            .anySatisfy(line -> assertThat(line).containsPattern(text));
                });
    }

    private static List<String> warnings(Copy copy, int number) throws Exception {
        return copy.log()
                .lines()
                .filter(line -> line.contains("wait at the number " + number + ','))
                .toList();
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofSeconds(Timeouts.seconds(30)))
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(check);
    }
}
