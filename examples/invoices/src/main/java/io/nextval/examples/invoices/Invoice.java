package io.nextval.examples.invoices;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;

import java.time.LocalDate;
import java.util.UUID;

/** An invoice, numbered per tenant and fiscal year. */
@Entity
@Table(uniqueConstraints = @UniqueConstraint(columnNames = {"code", "tenant"}))
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields
class Invoice {
    @Id UUID id = UUID.randomUUID();
    String tenant;
    LocalDate issuedOn;

    @NextvalSequence(
            value = "invoices",
            series = "tenant",
            date = "issuedOn",
            per = Period.YEAR,
            startingMonth = 4,
            format = "INV/{YY}-{EE}/{N:6}",
            afterCommit = true,
            keyColumn = "id")
    String code;

    @Column(unique = true)
    String orderId;

    Invoice() {}

    Invoice(String orderId, String tenant, LocalDate issuedOn) {
        this.orderId = orderId;
        this.tenant = tenant;
        this.issuedOn = issuedOn;
    }
}
