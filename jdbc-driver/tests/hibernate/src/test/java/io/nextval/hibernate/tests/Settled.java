package io.nextval.hibernate.tests;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.testkit.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import jakarta.persistence.Version;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/** Entities whose numbers follow the transaction. */
final class Settled {
    static final LocalDate DAY = LocalDate.of(2026, 5, 1);

    private Settled() {}

    @Entity(name = "Keyed")
    @Table(
            uniqueConstraints =
                    @UniqueConstraint(
                            name = "one_code",
                            columnNames = {"tenant", "code"}))
    static class Keyed {
        @Id @GeneratedValue @Nullable UUID id;
        String tenant = "acme";
        LocalDate issuedOn = DAY;
        String purchase = "";

        @NextvalSequence(
                value = "keyed",
                series = "tenant",
                date = "issuedOn",
                key = "purchase",
                per = NextvalSequence.Period.YEAR,
                format = "{YY}-{N}",
                settle = true)
        @Nullable String code;

        static Keyed of(String purchase) {
            Keyed keyed = new Keyed();
            keyed.purchase = purchase;
            return keyed;
        }
    }

    @Entity(name = "Unkeyed")
    static class Unkeyed {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @Nullable Long id;

        @NextvalSequence(value = "unkeyed", settle = true)
        long number;
    }

    @Entity(name = "ById")
    static class ById {
        @Id
        @NextvalSequence(value = "by_id", settle = true)
        @Nullable Long id;
    }

    @Entity(name = "Draft")
    static class Draft {
        @Id @GeneratedValue @Nullable UUID id;
        @Version @Nullable Integer version;
        boolean posted;
        String remark = "";

        @NextvalSequence(value = "drafts", format = "D{N}", when = "posted", settle = true)
        @Nullable String code;
    }

    /** The states of a sequence's numbers, in order. */
    static List<String> states(Numbers numbers, String sequence) throws SQLException {
        return Sql.rows(
                numbers.url(),
                "SELECT state FROM nextval.numbers WHERE sequence_name = '"
                        + sequence
                        + "' ORDER BY series, period_start, number");
    }
}
