package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;

import org.hibernate.MappingException;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.TenantId;
import org.hibernate.tool.schema.spi.SchemaManagementException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

import java.sql.Date;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import javax.sql.DataSource;

/** Formatted texts, and counters that other attributes of the entity select. */
@Timeout(120)
@TestInstance(Lifecycle.PER_CLASS)
final class SeriesIT {
    private static final String FORMAT = "INV/{YY}-{EE}/{N:6}";

    private Numbers numbers;
    private DataSource database;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("SeriesIT");
        database = Postgres.database("series_it");
    }

    @AfterAll
    void stop() throws SQLException {
        numbers.close();
    }

    @Test
    void numbersPerSeriesAndFiscalYearOnTheSequenceThatItCreates() throws SQLException {
        try (SessionFactory factory = open("create", Company.class, Bill.class)) {
            Company acme = save(factory, new Company());
            Company beta = save(factory, new Company());
            assertThat(save(factory, new Bill(acme, "2026-03-31", "a")).code)
                    .isEqualTo("INV/25-26/000001");
            assertThat(save(factory, new Bill(acme, "2026-04-01", "b")).code)
                    .isEqualTo("INV/26-27/000001");
            assertThat(save(factory, new Bill(beta, "2026-04-01", "a")).code)
                    .isEqualTo("INV/26-27/000001");
            Bill backDated = save(factory, new Bill(acme, "2026-01-15", "c"));
            assertThat(backDated.code).isEqualTo("INV/25-26/000002");
            assertThat(backDated.number).isEqualTo(2);
            Bill retried = save(factory, new Bill(acme, "2027-06-01", "c"));
            assertThat(retried.code).isEqualTo(backDated.code);

            assertThatThrownBy(() -> save(factory, new Bill(null, "2026-01-15", "d")))
                    .hasMessageContaining("the series attribute \"company\" must not be null");
            assertThatThrownBy(() -> save(factory, new Bill(acme, null, "d")))
                    .hasMessageContaining("the date attribute \"issuedOn\" must not be null");
            assertThat(
                            numbers.one(
                                    "SELECT nextval('bills', series => '"
                                            + acme.id
                                            + "', on_date => '2026-01-01')"))
                    .isEqualTo(3);
        }
        open("validate", Company.class, Bill.class).close();

        numbers.execute("DROP SEQUENCE bills");
        numbers.execute("CREATE SEQUENCE bills PER YEAR TIME ZONE 'UTC' FORMAT '{YYYY}-{N:3}'");
        assertThatThrownBy(() -> open("validate", Company.class, Bill.class))
                .isInstanceOf(SchemaManagementException.class)
                .hasMessageContainingAll(
                        "SeriesIT$Bill.",
                        "the annotation has WITH SERIES, but the sequence has no series",
                        "the annotation has PER YEAR STARTING MONTH 4, but the sequence has PER YEAR",
                        "the annotation has TIME ZONE 'Asia/Kolkata', but the sequence has TIME ZONE 'UTC'",
                        "the annotation has FORMAT '"
                                + FORMAT
                                + "', but the sequence has FORMAT '{YYYY}-{N:3}'");
    }

    @Test
    void takesTheFormatOfAnExistingSequenceAndKeepsBareNumbersWithoutOne() throws SQLException {
        numbers.execute("CREATE SEQUENCE labels FORMAT 'L-{N:3}'");
        numbers.execute("CREATE SEQUENCE bare");
        try (SessionFactory factory = open("create", Label.class)) {
            Label label = save(factory, new Label());
            assertThat(label.id).isEqualTo("L-001");
            assertThat(label.bare).isEqualTo("1");
        }
        assertThat(numbers.one("SELECT nextval('labels')")).as("no block was drawn").isEqualTo(2);
        assertThat(numbers.one("SELECT nextval('bare')")).isEqualTo(2);

        numbers.execute("CREATE SCHEMA other");
        String url = numbers.url() + "?currentSchema=other,public";
        try (SessionFactory factory =
                Orm.build(Map.of(Orm.ENTITIES, database, Orm.URL, url), Label.class)) {
            assertThat(save(factory, new Label()).id).isEqualTo("L-003");
        }
    }

    @Test
    void createsWeeksAndFiscalDaysAndFollowsALaterFormat() throws SQLException {
        try (SessionFactory factory = open("create", Lot.class)) {
            Lot sunday = save(factory, new Lot("2027-01-03"));
            assertThat(sunday.code).matches("2653-\\d{6}");
            assertThat(numbers.one("SELECT number_of('lots', '" + sunday.code + "')")).isEqualTo(1);
            assertThat(save(factory, new Lot("2027-04-05")).taxed).isEqualTo("26/2");
            numbers.execute("ALTER SEQUENCE taxed FORMAT 'T{YY}/{N:3}' FROM '2027-04-06'");
            assertThat(save(factory, new Lot("2027-04-06")).taxed).isEqualTo("T27/001");
            assertThatThrownBy(() -> save(factory, new Lot("2027-04-05")))
                    .hasStackTraceContaining("keeps dates in order");
        }
        open("validate", Lot.class).close();
        open("update", LaterLot.class).close();
        numbers.execute("ALTER SEQUENCE lots WITHOUT DATES IN ORDER");
        assertThatThrownBy(() -> open("validate", Lot.class))
                .hasMessageContaining("the annotation has WITH DATES IN ORDER");
    }

    @Test
    void takesTheSessionsTenantAndASqlDate() {
        try (SessionFactory factory = open("create", Visit.class)) {
            assertThat(visit(factory, "acme", "2026-01-31")).isEqualTo(1);
            assertThat(visit(factory, "acme", "2026-01-01")).isEqualTo(2);
            assertThat(visit(factory, "acme", "2026-02-01")).isEqualTo(1);
            assertThat(visit(factory, "beta", "2026-01-31")).isEqualTo(1);
        }
    }

    @Test
    void takesTodayInTheSequencesZoneAndDrawsNoBlocksOfAPeriod() throws SQLException {
        ZoneId zone = ZoneId.of("Pacific/Kiritimati");
        try (SessionFactory factory = open("create", Daily.class)) {
            LocalDate before = LocalDate.now(zone);
            Daily daily = save(factory, new Daily());
            assertThat(daily.code).isIn(before + "/1", LocalDate.now(zone) + "/1");
        }
        assertThat(
                        numbers.one(
                                "SELECT sum(last_value) FROM nextval.series WHERE sequence_name = 'turns'"))
                .isEqualTo(1);
        assertThatThrownBy(() -> open("update", Blocks.class))
                .hasMessageContaining("a block of numbers could outlast its period");
    }

    @Test
    void logsThatANumberIsVoidAndThatANewCounterSkippedAMargin() throws SQLException {
        numbers.execute("CREATE SEQUENCE notes WITH ACCOUNTS WITH SERIES FORMAT '{series}-{N:2}'");
        numbers.execute("CREATE SEQUENCE receipts PER YEAR TIME ZONE 'UTC'");
        numbers.execute("ALTER SEQUENCE receipts NEW COUNTERS SKIP 1000");
        List<String> logged = new ArrayList<>();
        Handler handler =
                new Handler() {
                    @Override
                    public void publish(LogRecord record) {
                        logged.add(record.getMessage());
                    }

                    @Override
                    public void flush() {}

                    @Override
                    public void close() {}
                };
        Logger logger = Logger.getLogger("io.nextval.hibernate");
        logger.addHandler(handler);
        try (SessionFactory factory = open("create", Note.class, Receipt.class)) {
            save(factory, new Note("a"));
            save(factory, new Note("b"));
            numbers.execute("SELECT void('notes', 1, 'typo', series => 'b')");
            assertThat(save(factory, new Note("a")).code).isEqualTo("a-01");
            assertThat(logged).isEmpty();
            assertThatThrownBy(() -> save(factory, new Note("b")))
                    .hasMessageContainingAll("Note.code", "typo", "void number");

            assertThat(save(factory, new Receipt()).number).isEqualTo(1001);
            assertThat(save(factory, new Receipt()).number).isEqualTo(1002);
            assertThat(logged).singleElement().asString().contains("Receipt.number", "01NV5");
        } finally {
            logger.removeHandler(handler);
        }
    }

    @Test
    void refusesAtStartupWhatCouldNeverWork() throws SQLException {
        assertThatThrownBy(() -> open("none", AtInstant.class))
                .isInstanceOf(MappingException.class)
                .hasMessageContainingAll(
                        "the date \"at\" has the type java.time.Instant", "use a LocalDate");
        assertThatThrownBy(() -> open("none", AtUtilDate.class))
                .hasMessageContaining("the date \"at\" has the type java.util.Date");
        assertThatThrownBy(() -> open("create", Undated.class))
                .hasMessageContaining("set date or timeZone");
        assertThat(Messages.of(catchThrowable(() -> open("none", NoYear.class))))
                .contains("startingMonth requires per = YEAR");
        assertThatThrownBy(() -> open("create", TwoFormats.class))
                .hasMessageContaining("describe it differently");
        assertThat(numbers.has("wrong")).isFalse();
    }

    private SessionFactory open(String ddl, Class<?>... entities) {
        return Orm.build(
                Map.of(Orm.ENTITIES, database, Orm.URL, numbers.url(), Orm.DDL, ddl), entities);
    }

    private static <T> T save(SessionFactory factory, T entity) {
        factory.inTransaction(session -> session.persist(entity));
        return entity;
    }

    private static long visit(SessionFactory factory, String tenant, String day) {
        Visit visit = new Visit();
        visit.visitedOn = Date.valueOf(day);
        try (Session session =
                factory.withOptions().tenantIdentifier((Object) tenant).openSession()) {
            session.beginTransaction();
            session.persist(visit);
            session.getTransaction().commit();
        }
        return visit.number;
    }

    @MappedSuperclass
    static class Row {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        long id;
    }

    @Entity(name = "Company")
    static class Company extends Row {}

    @Entity(name = "Bill")
    static class Bill extends Row {
        @NextvalSequence(
                value = "bills",
                series = "company",
                date = "issuedOn",
                key = "purchase",
                format = FORMAT,
                per = Period.YEAR,
                startingMonth = 4,
                timeZone = "Asia/Kolkata")
        @Nullable String code;

        @NextvalSequence(value = "bills", series = "company", date = "issuedOn", key = "purchase")
        long number;

        @ManyToOne(fetch = FetchType.LAZY)
        @Nullable Company company;

        @Nullable LocalDate issuedOn;
        @Nullable String purchase;

        Bill() {}

        Bill(@Nullable Company company, @Nullable String issuedOn, String purchase) {
            this.company = company;
            this.issuedOn = issuedOn == null ? null : LocalDate.parse(issuedOn);
            this.purchase = purchase;
        }
    }

    @Entity(name = "Lot")
    static class Lot extends Row {
        @NextvalSequence(
                value = "lots",
                date = "madeOn",
                per = Period.WEEK,
                format = "{IY}{IW}-{X:6}",
                datesInOrder = true,
                settle = true)
        @Nullable String code;

        @NextvalSequence(
                value = "taxed",
                date = "madeOn",
                per = Period.YEAR,
                startingMonth = 4,
                startingDay = 6,
                format = "{YY}/{N}")
        @Nullable String taxed;

        @Nullable LocalDate madeOn;

        Lot() {}

        Lot(String madeOn) {
            this.madeOn = LocalDate.parse(madeOn);
        }
    }

    @Entity(name = "LaterLot")
    static class LaterLot extends Row {
        @NextvalSequence(value = "taxed", date = "madeOn", format = "T{YY}/{N:3}")
        @Nullable String taxed;

        @Nullable LocalDate madeOn;
    }

    @Entity(name = "Label")
    static class Label {
        @Id
        @NextvalSequence("labels")
        @Nullable String id;

        @NextvalSequence("bare")
        @Nullable String bare;
    }

    @Entity(name = "Visit")
    static class Visit extends Row {
        @NextvalSequence(
                value = "visits",
                series = "tenant",
                date = "visitedOn",
                per = Period.MONTH)
        long number;

        @TenantId @Nullable String tenant;
        @Nullable Date visitedOn;
    }

    @Entity(name = "Daily")
    static class Daily {
        @Id
        @NextvalSequence(value = "turns", per = Period.DAY, timeZone = "UTC")
        @Nullable Long id;

        @NextvalSequence(
                value = "days",
                per = Period.DAY,
                timeZone = "Pacific/Kiritimati",
                format = "{YYYY}-{MM}-{DD}/{N:1}")
        @Nullable String code;
    }

    @Entity(name = "Blocks")
    static class Blocks {
        @Id
        @NextvalSequence("turns")
        @Nullable Long id;
    }

    @Entity(name = "Note")
    static class Note extends Row {
        @NextvalSequence(value = "notes", series = "book", key = "subject")
        @Nullable String code;

        @Nullable String book;
        String subject = "the same in each book";

        Note() {}

        Note(String book) {
            this.book = book;
        }
    }

    @Entity(name = "Receipt")
    static class Receipt extends Row {
        @NextvalSequence(value = "receipts", allocationSize = 1)
        long number;
    }

    @Entity(name = "AtInstant")
    static class AtInstant extends Row {
        @NextvalSequence(value = "wrong", date = "at")
        long number;

        @Nullable Instant at;
    }

    @Entity(name = "AtUtilDate")
    static class AtUtilDate extends Row {
        @NextvalSequence(value = "wrong", date = "at")
        long number;

        java.util.@Nullable Date at;
    }

    @Entity(name = "Undated")
    static class Undated extends Row {
        @NextvalSequence(value = "wrong", per = Period.YEAR)
        long number;
    }

    @Entity(name = "NoYear")
    static class NoYear extends Row {
        @NextvalSequence(value = "wrong", startingMonth = 4)
        long number;
    }

    @Entity(name = "TwoFormats")
    static class TwoFormats extends Row {
        @NextvalSequence(value = "wrong", format = "A{N:1}")
        @Nullable String one;

        @NextvalSequence(value = "wrong", format = "B{N:1}")
        @Nullable String two;
    }
}
