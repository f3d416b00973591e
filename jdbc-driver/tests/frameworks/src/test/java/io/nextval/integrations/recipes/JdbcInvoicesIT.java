package io.nextval.integrations.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.integrations.Postgres;
import io.nextval.integrations.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.util.List;

@Timeout(60)
final class JdbcInvoicesIT {
    private static final String NEXTVAL = "jdbc:nextval:mem:JdbcInvoicesIT";
    private static final String IN_STATE =
            "SELECT number FROM nextval.numbers WHERE state = '%s' ORDER BY number";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("jdbc_invoices");

    @Test
    void numbersFollowTheRows() throws SQLException {
        Sql.execute(NEXTVAL, "CREATE SEQUENCE invoices WITH ACCOUNTS FORMAT 'INV-{N}'");
        JdbcInvoices invoices =
                new JdbcInvoices(DataSources.of(POSTGRES.url()), DataSources.of(NEXTVAL));
        for (String order : List.of("retried", "cancelled", "crashed", "slow")) {
            assertThatThrownBy(() -> invoices.issue(order)).hasMessageContaining("does not exist");
        }
        POSTGRES.execute(
                "CREATE TABLE invoice (order_id text PRIMARY KEY, code text NOT NULL UNIQUE)",
                "INSERT INTO invoice VALUES ('crashed', 'INV-3')");
        assertThat(List.of(invoices.issue("retried"), invoices.issue("retried")))
                .containsOnly("INV-1");
        Sql.execute(NEXTVAL, "SELECT void('invoices', key => 'cancelled', reason => 'cancelled')");
        assertThatThrownBy(() -> invoices.issue("cancelled")).hasMessageContaining("void");

        invoices.settleStored();

        assertThat(Sql.numbers(NEXTVAL, IN_STATE.formatted("settled"))).containsExactly(1L, 3L);
        assertThat(Sql.numbers(NEXTVAL, IN_STATE.formatted("open"))).containsExactly(4L);
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT count(*) FROM invoice")).containsExactly(2L);
    }
}
