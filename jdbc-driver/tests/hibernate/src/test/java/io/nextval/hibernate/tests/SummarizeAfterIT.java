package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.CLUSTER;
import static io.nextval.hibernate.tests.Shop.LONG;
import static io.nextval.hibernate.tests.Shop.cluster;
import static io.nextval.hibernate.tests.Shop.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;
import io.nextval.testkit.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;

import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Map;

/** The element {@code summarizeAfter} of the annotation. */
@Timeout(120)
final class SummarizeAfterIT {
    private static final String AGE = "SELECT summarize_after FROM nextval.sequences";
    private static final Map<String, String> UPDATE = Map.of(Orm.DDL, "update");
    private static final Map<String, String> VALIDATE = Map.of(Orm.DDL, "validate");

    @RegisterExtension final Shop shop = new Shop();

    @Test
    void createsAndValidatesTheAgeAndNeverChangesIt() throws SQLException {
        shop.open(Kept.class).close();
        assertThat(Sql.rows(CLUSTER, AGE)).containsExactly("397 days");
        shop.open(VALIDATE, Kept.class).close();

        cluster("ALTER SEQUENCE bills SUMMARIZE AFTER '90 days'");
        shop.open(UPDATE, Silent.class).close();
        assertThatThrownBy(() -> shop.open(UPDATE, Kept.class))
                .hasStackTraceContaining("but the sequence has SUMMARIZE AFTER '90 days'")
                .hasStackTraceContaining("ALTER SEQUENCE bills SUMMARIZE AFTER '397 days'");
        assertThat(Sql.rows(CLUSTER, AGE)).containsExactly("90 days");

        cluster("DROP SEQUENCE bills");
        assertThatThrownBy(() -> shop.open(VALIDATE, Kept.class))
                .hasStackTraceContaining("WITH ACCOUNTS SUMMARIZE AFTER '397 days';");
    }

    @Test
    void refusesAnAgeThatIsNoneOrHasNoAccounts() {
        assertThatThrownBy(() -> shop.open(Vague.class))
                .hasStackTraceContaining("summarizeAfter is \"soon\", but must be a duration");
        assertThatThrownBy(() -> shop.open(Plain.class))
                .hasStackTraceContaining("summarizeAfter requires afterCommit or settle");
    }

    @Test
    void continuesAfterASummaryAndAsksForAGuard() throws SQLException {
        try (SessionFactory factory = shop.open(Brief.class)) {
            store(factory, new Brief());
            Shop.awaitStates("summarized");
        }
        Shop.sql("INSERT INTO Brief (id, day) VALUES (2, '2026-03-01')");
        shop.open(Brief.class);
        await().atMost(LONG)
                .untilAsserted(
                        () ->
                                assertThat(
                                                Sql.rows(
                                                        CLUSTER,
                                                        "SELECT state, last_number FROM nextval.numbers"))
                                        .containsExactly("summarized|2"));
        assertThat(shop.logged).anyMatch(line -> line.contains("Brief has no guard trigger"));
    }

    @MappedSuperclass
    static class Row {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        long id;
    }

    @Entity(name = "Kept")
    static class Kept extends Row {
        @NextvalSequence(value = "bills", afterCommit = true, summarizeAfter = "1 year 1 month")
        @Nullable Long number;
    }

    @Entity(name = "Silent")
    static class Silent extends Row {
        @NextvalSequence(value = "bills", afterCommit = true)
        @Nullable Long number;
    }

    @Entity(name = "Brief")
    static class Brief extends Row {
        @NextvalSequence(
                value = "bills",
                date = "day",
                per = Period.YEAR,
                afterCommit = true,
                summarizeAfter = "1 s")
        @Nullable Long number;

        LocalDate day = LocalDate.of(2026, 3, 1);
    }

    @Entity(name = "Vague")
    static class Vague extends Row {
        @NextvalSequence(value = "bills", afterCommit = true, summarizeAfter = "soon")
        @Nullable Long number;
    }

    @Entity(name = "Plain")
    static class Plain extends Row {
        @NextvalSequence(value = "bills", summarizeAfter = "400 days")
        @Nullable Long number;
    }
}
