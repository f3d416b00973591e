package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.tests.GlobalIds.Annotated;
import io.nextval.hibernate.tests.GlobalIds.Instance;
import io.nextval.hibernate.tests.GlobalIds.Way;
import io.nextval.testkit.ClientRelay.Mode;
import io.nextval.testkit.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.Session;
import org.hibernate.annotations.TenantId;
import org.hibernate.envers.RevisionNumber;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Which kind of sequence the annotation creates, and how its ids work with an ordered one. */
@Timeout(120)
final class SequenceKindsIT {
    private static final String UPDATE = Orm.DDL + "=update";
    private static final String VALIDATE = Orm.DDL + "=validate";
    private static final String NO_RESERVE = "reserveSequences=";

    @RegisterExtension static final GlobalIds ids = new GlobalIds();

    @Entity(name = "AllocatedId")
    static class AllocatedId {
        @Id
        @NextvalSequence(value = "local_seq", allocationSize = 20)
        @Nullable Integer id;
    }

    @Entity(name = "RevisionId")
    static class RevisionId {
        @Id
        @RevisionNumber
        @NextvalSequence("local_seq")
        @Nullable Long id;
    }

    @Entity(name = "TextId")
    static class TextId {
        @Id
        @NextvalSequence("local_seq")
        @Nullable String id;
    }

    @Entity(name = "KeyedId")
    static class KeyedId {
        @Id
        @NextvalSequence(value = "local_seq", key = "purchase")
        @Nullable Long id;

        @Nullable String purchase;
    }

    @Entity(name = "FormattedId")
    static class FormattedId {
        @Id
        @NextvalSequence(value = "local_seq", format = "A-{N}")
        @Nullable Long id;
    }

    @Entity(name = "SettledId")
    static class SettledId {
        @Id
        @NextvalSequence(value = "local_seq", settle = true)
        @Nullable Long id;
    }

    @Entity(name = "VisibleNumber")
    static class VisibleNumber {
        @Id long id;

        @NextvalSequence(value = "local_seq", schema = "public")
        @Nullable Long number;
    }

    @Entity(name = "TenantOrder")
    static class TenantOrder {
        @Id
        @NextvalSequence("shared_{tenant}")
        @Nullable Long id;

        @NextvalSequence("shared_{tenant}")
        @Nullable Long number;

        @TenantId @Nullable String tenant;
    }

    @Test
    @Tag("every-version")
    void theIdsOfANewSequenceAscendAcrossFactories() throws SQLException {
        // Another timeout gives each instance its own client, as in a JVM of its own.
        List<Instance> both =
                List.of(
                        ids.start(Way.ANNOTATION, UPDATE, NO_RESERVE, "connectTimeout=9001"),
                        ids.start(Way.ANNOTATION, VALIDATE, NO_RESERVE));
        List<Long> inserted = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            inserted.addAll(both.get(i % 2).insert(5));
        }

        assertThat(inserted).isEqualTo(LongStream.rangeClosed(1, 200).boxed().toList());
        assertThat(ids.drawn()).isEqualTo(200);
        assertThat(kind("local_seq")).isEqualTo("ordered 1000");
        assertThat(ids.log).noneMatch(line -> line.contains("CACHE") || line.startsWith("WARNING"));
    }

    @ParameterizedTest
    @ValueSource(classes = {AllocatedId.class, RevisionId.class})
    void otherNumericIdsGetAnOrderedSequence(Class<?> entity) throws SQLException {
        ids.start(Way.ANNOTATION, List.of(entity), UPDATE);
        assertThat(kind("local_seq")).isEqualTo("ordered 1000");
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                TextId.class,
                KeyedId.class,
                FormattedId.class,
                SettledId.class,
                VisibleNumber.class
            })
    void anyOtherAttributeGetsAStrictSequenceEvenIfAnIdSharesIt(Class<?> entity)
            throws SQLException {
        ids.start(Way.ANNOTATION, List.of(entity), UPDATE);
        assertThat(kind("local_seq")).isEqualTo("strict 1");

        ids.cluster().execute("DROP SEQUENCE local_seq");
        ids.start(Way.ANNOTATION, List.of(Annotated.class, entity), UPDATE);
        assertThat(kind("local_seq")).isEqualTo("strict 1");
    }

    @Test
    void aTenantsSequenceIsOrderedUnlessAVisibleNumberSharesIt() throws SQLException {
        Instance instance =
                ids.start(Way.ANNOTATION, List.of(TenantRow.class, TenantOrder.class), UPDATE);
        try (Session session =
                instance.factory().withOptions().tenantIdentifier((Object) "a").openSession()) {
            session.persist(new TenantRow());
            session.persist(new TenantOrder());
        }
        assertThat(kind("rows_of_a")).isEqualTo("ordered 1000");
        assertThat(kind("shared_a")).isEqualTo("strict 1");
    }

    @ParameterizedTest
    @CsvSource({"'', strict 1", "CACHE 20 ORDER, ordered 20", "CACHE 20, cached 20"})
    void anExistingSequenceKeepsItsKind(String options, String kind) throws SQLException {
        ids.create(Way.ANNOTATION, options);
        ids.start(Way.ANNOTATION, VALIDATE);
        ids.start(Way.ANNOTATION, List.of(Annotated.class, VisibleNumber.class), UPDATE);
        assertThat(kind("local_seq")).isEqualTo(kind);
    }

    @Test
    void validationProposesTheStatementForAnOrderedSequence() {
        assertThatThrownBy(() -> ids.start(Way.ANNOTATION, VALIDATE))
                .hasMessageContaining("START WITH 1 INCREMENT BY 1 CACHE 1000 ORDER;");
    }

    @Test
    void aRowInsideTheLeadersBlockIsRefused() throws SQLException {
        assertThat(ids.start(Way.ANNOTATION, UPDATE, NO_RESERVE).insert(3))
                .containsExactly(1L, 2L, 3L);
        ids.sql("INSERT INTO Annotated VALUES (10)");

        assertThatThrownBy(() -> ids.start(Way.ANNOTATION, VALIDATE, NO_RESERVE))
                .hasStackTraceContaining("up to 10")
                .hasStackTraceContaining("returns 4 next");
    }

    @ParameterizedTest
    @EnumSource
    void aReserveOfAnOrderedSequenceOutlastsAnOutage(Way way) throws SQLException {
        ids.create(way, "CACHE 1000 ORDER");
        Instance instance = ids.start(way, "retryTimeout=2000");
        List<Long> inserted = new ArrayList<>();
        await().atMost(Duration.ofSeconds(30))
                .until(
                        () -> {
                            inserted.addAll(instance.insert(100));
                            return inserted.get(inserted.size() - 1) + 500 < ids.drawn();
                        });

        ids.relay().mode(Mode.BUSY);
        inserted.addAll(instance.insert(200));

        assertThat(inserted).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void anOrderedSequenceRefusesASecondOptimizer() throws SQLException {
        ids.create(Way.WRAPPING_URL, "CACHE 1000 ORDER");
        assertThat(ids.start(Way.WRAPPING_URL, NO_RESERVE).insert(120))
                .isEqualTo(LongStream.rangeClosed(1, 120).boxed().toList());

        String other = "hibernate.id.optimizer.pooled.preferred=pooled-lo";
        assertThatThrownBy(() -> ids.start(Way.WRAPPING_URL, NO_RESERVE, other).insert(1))
                .hasStackTraceContaining("pooled 50");
    }

    private static String kind(String sequence) throws SQLException {
        String query = "SELECT strictness || ' ' || cache FROM nextval.sequences WHERE name = '%s'";
        return String.join(",", Sql.rows(ids.cluster().url(), query.formatted(sequence)));
    }
}
