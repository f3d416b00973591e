package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.rows;
import static io.nextval.hibernate.tests.Shop.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;

import org.hibernate.SessionFactory;
import org.hibernate.annotations.TenantId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** {@code afterCommit} with a timestamp as the date. */
@Timeout(180)
@Tag("every-version")
final class AfterCommitTimestampsIT {
    /** No other zone has begun the new year at {@link #NEW_YEAR}. */
    private static final String ZONE = "Pacific/Kiritimati";

    private static final Instant NEW_YEAR = Instant.parse("2026-12-31T10:00:00Z");

    @RegisterExtension final Shop shop = new Shop();

    @MappedSuperclass
    static class Dated {
        @Id UUID id = UUID.randomUUID();

        @NextvalSequence(
                value = "s",
                date = "issuedAt",
                per = NextvalSequence.Period.YEAR,
                timeZone = ZONE,
                format = "{YYYY}-{N}",
                afterCommit = true)
        @Nullable String code;
    }

    @Entity(name = "AtInstant")
    static class AtInstant extends Dated {
        Instant issuedAt = NEW_YEAR;
    }

    @Entity(name = "AtOffset")
    static class AtOffset extends Dated {
        @Column(updatable = false)
        OffsetDateTime issuedAt = NEW_YEAR.atOffset(ZoneOffset.ofHours(-5));
    }

    @Entity(name = "AtZone")
    static class AtZone extends Dated {
        ZonedDateTime issuedAt = NEW_YEAR.atZone(ZoneOffset.UTC);
    }

    @Entity(name = "AtLocal")
    static class AtLocal extends Dated {
        LocalDateTime issuedAt = LocalDateTime.of(2026, 12, 31, 23, 59);
    }

    @Test
    void eachTypeBecomesADayInTheSequencesZone() {
        SessionFactory factory =
                shop.open(AtInstant.class, AtOffset.class, AtZone.class, AtLocal.class);
        AtInstant before = new AtInstant();
        before.issuedAt = NEW_YEAR.minusSeconds(1);
        List<Dated> documents =
                List.of(new AtInstant(), new AtOffset(), new AtZone(), new AtLocal(), before);
        for (Dated each : documents) {
            assertThat(NextvalDocuments.await(factory, store(factory, each), Shop.LONG)).isTrue();
        }
        assertThat(documents)
                .extracting(each -> each.code)
                .containsExactly("2027-1", "2027-2", "2027-3", "2026-1", "2026-2");
    }

    @Test
    void aChangedTimestampIsComparedInTheSequencesZone() {
        SessionFactory factory = shop.open(AtInstant.class);
        UUID id = store(factory, new AtInstant()).id;
        Shop.awaitStates("settled");
        move(factory, id, NEW_YEAR.plusSeconds(20 * 3600));
        assertThatThrownBy(() -> move(factory, id, NEW_YEAR.minusSeconds(1)))
                .hasStackTraceContaining("requires the date 2027-01-01 rather than 2026-12-31");
    }

    private static void move(SessionFactory factory, UUID id, Instant to) {
        factory.inTransaction(session -> session.find(AtInstant.class, id).issuedAt = to);
    }

    @Entity(name = "OfTenant")
    static class OfTenant {
        @Id UUID id = UUID.randomUUID();
        @TenantId @Nullable String tenant;
        Instant issuedAt = NEW_YEAR;

        @NextvalSequence(
                value = "s_{tenant}",
                date = "issuedAt",
                timeZone = ZONE,
                format = "{YYYY}-{N}",
                afterCommit = true)
        @Nullable String code;
    }

    @Test
    void theSequencesOfTenantsUseTheAnnotationsZone() throws SQLException {
        store(shop.open(OfTenant.class), "acme", new OfTenant());
        Shop.awaitStates("settled");
        assertThat(rows("SELECT code FROM OfTenant")).containsExactly("2027-1");
    }

    @MappedSuperclass
    static class Touched {
        @Id UUID id = UUID.randomUUID();

        @NextvalSequence(value = "s", afterCommit = true, touchColumn = "updated_at")
        @Nullable Long code;
    }

    @Entity(name = "TouchedInstant")
    static class TouchedInstant extends Touched {
        @Column(name = "updated_at")
        Instant updatedAt = Instant.EPOCH;
    }

    @Entity(name = "TouchedLocal")
    static class TouchedLocal extends Touched {
        @Column(name = "updated_at")
        LocalDateTime updatedAt = LocalDateTime.of(2000, 1, 1, 0, 0);
    }

    @Test
    void theTouchColumnGetsTheTimeThatHibernateWouldWrite() {
        SessionFactory factory =
                shop.open(
                        Map.of("hibernate.jdbc.time_zone", ZONE),
                        TouchedInstant.class,
                        TouchedLocal.class);
        Instant before = Instant.now().minusSeconds(1);
        UUID zoned = store(factory, new TouchedInstant()).id;
        UUID local = store(factory, new TouchedLocal()).id;
        Shop.awaitStates("settled", "settled");

        factory.inTransaction(
                session ->
                        assertThat(
                                        List.of(
                                                session.find(TouchedInstant.class, zoned).updatedAt,
                                                session.find(TouchedLocal.class, local)
                                                        .updatedAt
                                                        .atZone(ZoneId.systemDefault())
                                                        .toInstant()))
                                .allSatisfy(
                                        time -> assertThat(time).isBetween(before, Instant.now())));
    }

    @Entity(name = "TouchedVersion")
    static class TouchedVersion extends Touched {
        @Version
        @Column(name = "updated_at")
        @Nullable Instant updatedAt;
    }

    @Entity(name = "TouchedText")
    static class TouchedText extends Touched {
        @Column(name = "updated_at")
        @Nullable String updatedAt;
    }

    @Test
    void anUnsuitableTouchColumnFailsTheStart() {
        assertThatThrownBy(() -> shop.open(TouchedVersion.class))
                .hasStackTraceContaining("is the entity's @Version");
        assertThatThrownBy(() -> shop.open(TouchedText.class))
                .hasStackTraceContaining("which is no timestamp");
    }

    @Entity(name = "WithoutZone")
    static class WithoutZone {
        @Id long id;
        Instant issuedAt = NEW_YEAR;

        @NextvalSequence(value = "s", date = "issuedAt", format = "{YY}-{N}", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void aTimestampRequiresTheZone() {
        assertThatThrownBy(() -> shop.open(WithoutZone.class))
                .hasStackTraceContaining("set timeZone to the sequence's TIME ZONE");
    }
}
