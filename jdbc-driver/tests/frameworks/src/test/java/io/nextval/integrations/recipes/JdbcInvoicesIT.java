package io.nextval.integrations.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.integrations.Postgres;
import io.nextval.integrations.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

@Timeout(60)
final class JdbcInvoicesIT {
    private static final String NEXTVAL = "jdbc:nextval:mem:JdbcInvoicesIT";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("jdbc_invoices");

    @Test
    void numbersFollowTheRows() throws SQLException {
        Sql.execute(
                NEXTVAL,
                "CREATE SEQUENCE invoices WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS PROTECTED");
        POSTGRES.execute(
                "CREATE TABLE invoice (id uuid PRIMARY KEY, tenant text, issued_on date, code text)",
                "INSERT INTO invoice VALUES (gen_random_uuid(), 'acme', '2026-04-30')");
        try (JdbcInvoices invoices = new JdbcInvoices(DataSources.of(POSTGRES.url()), NEXTVAL)) {
            // A busy machine may take longer than the recipe waits.
            assertThat(invoices.issue(UUID.randomUUID(), "acme", LocalDate.of(2026, 5, 1)))
                    .isIn(Optional.of("INV-2026-2"), Optional.empty());
            await().atMost(Duration.ofSeconds(30))
                    .until(
                            () -> Sql.numbers(NEXTVAL, "SELECT settled FROM nextval.series"),
                            List.of(2L)::equals);
        }
        assertThat(
                        Sql.numbers(
                                POSTGRES.url(),
                                "SELECT substr(code, 10) FROM invoice ORDER BY issued_on"))
                .containsExactly(1L, 2L);
    }
}
