package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.client.reserve.IdReserves;
import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.tests.GlobalIds.Instance;
import io.nextval.hibernate.tests.GlobalIds.Way;
import io.nextval.testkit.ClientRelay.Mode;
import io.nextval.testkit.Reserves;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;

import org.hibernate.Session;
import org.hibernate.annotations.TenantId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Inserts during an outage into tables, and for tenants, that have used few ids or none. */
@Timeout(120)
final class QuietTablesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final String SHORT = "retryTimeout=5000";

    @RegisterExtension static final GlobalIds ids = new GlobalIds();

    @Entity(name = "OtherAnnotated")
    static class OtherAnnotated {
        @Id
        @NextvalSequence("local_seq")
        @Nullable Long id;
    }

    @Entity(name = "OtherGenerated")
    static class OtherGenerated {
        @Id
        @GeneratedValue(generator = "other")
        @SequenceGenerator(name = "other", sequenceName = "local_seq")
        @Nullable Long id;
    }

    @Entity(name = "Click")
    static class Click {
        @Id
        @GeneratedValue(generator = "clicks")
        @SequenceGenerator(name = "clicks", sequenceName = "local_seq")
        @Nullable Long id;

        @TenantId @Nullable String tenant;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("every-version")
    void oneInsertProtectsATable(Way way) throws SQLException {
        ids.create(way, "");
        Instance instance = ids.start(way, SHORT);
        List<Long> all = instance.insert(1);
        await().atMost(PATIENCE).until(() -> IdReserves.shortestSeconds() > 0);

        ids.relay().mode(Mode.CUT);
        all.addAll(instance.insert(49));

        assertThat(all).isSorted().doesNotHaveDuplicates();
    }

    /** The optimizer asks for no value while it has ids, so no take would start another refill. */
    @Test
    void aRefillThatMetAnOutageIsRepeatedWithoutAnInsert() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        Instance instance = ids.start(Way.WRAPPING_URL, SHORT);
        instance.insert(1);
        await().atMost(PATIENCE).until(() -> IdReserves.shortestSeconds() > 0);
        ids.relay().mode(Mode.CUT);
        instance.insert(1);
        await().atMost(PATIENCE)
                .until(() -> ids.log.stream().anyMatch(line -> line.contains("is unavailable")));

        ids.relay().mode(Mode.PASS);
        await().atMost(PATIENCE).until(() -> IdReserves.shortestSeconds() > 0);

        ids.relay().mode(Mode.CUT);
        assertThat(instance.insert(99)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("every-version")
    void aFurtherEntityIsServedFromTheReserveOfItsSequence(Way way) throws SQLException {
        Supplier<Object> other = way == Way.ANNOTATION ? OtherAnnotated::new : OtherGenerated::new;
        ids.create(way, "");
        Instance instance = ids.start(way, List.of(way.entity, other.get().getClass()), SHORT);
        List<Long> all = ReserveIT.fillForOutage(ids, instance, 500);

        ids.relay().mode(Mode.CUT);
        try (Session session = instance.factory().openSession()) {
            all.addAll(persist(session, other, 100));
        }

        assertThat(all).doesNotHaveDuplicates();
    }

    /** Its connection has another URL, so the cluster has not heard of its database either. */
    @Test
    void aFurtherDatabaseIsServedFromTheReserveOfItsSequence() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        List<Long> all = ReserveIT.fillForOutage(ids, ids.start(Way.WRAPPING_URL, SHORT), 500);
        Instance other = ids.startOn("quiet_tables_other", SHORT);

        ids.relay().mode(Mode.CUT);
        try (Session session = other.factory().openSession()) {
            all.addAll(persist(session, LocalRow::new, 100));
        }

        assertThat(all).doesNotHaveDuplicates();
    }

    @Test
    @Tag("every-version")
    void aFurtherTenantIsServedFromTheReserveOfItsSequence() throws SQLException {
        ids.create(Way.WRAPPING_URL, "");
        Instance instance = ids.start(Way.WRAPPING_URL, List.of(Click.class), SHORT);
        List<Long> all = new ArrayList<>(click(instance, "acme", 500));
        Callable<Long> use =
                () -> {
                    all.addAll(click(instance, "acme", 10));
                    return all.get(all.size() - 1);
                };
        await().atMost(PATIENCE).until(Reserves.hold(400, use, ids::drawn));

        ids.relay().mode(Mode.CUT);
        all.addAll(click(instance, "beta", 100));

        assertThat(all).doesNotHaveDuplicates();
    }

    private static List<Long> click(Instance instance, Object tenant, int count) {
        try (Session session =
                instance.factory().withOptions().tenantIdentifier(tenant).openSession()) {
            return persist(session, Click::new, count);
        }
    }

    private static List<Long> persist(Session session, Supplier<Object> rows, int count) {
        return Stream.generate(rows)
                .limit(count)
                .map(
                        row -> {
                            session.persist(row);
                            return (Long) session.getIdentifier(row);
                        })
                .toList();
    }
}
