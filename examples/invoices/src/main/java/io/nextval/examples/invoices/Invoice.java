package io.nextval.examples.invoices;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.OneToOne;

import java.time.LocalDate;

/** An invoice, numbered per tenant and fiscal year when Hibernate inserts it. */
@Entity
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields
class Invoice {
    enum Status {
        ISSUED,
        SENT,
        CANCELLED
    }

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    long id;

    @OneToOne Purchase purchase;

    String tenant;
    LocalDate issuedOn;

    /** The text on the invoice, such as INV/26-27/000042. */
    @NextvalSequence(value = "invoices", series = "tenant", date = "issuedOn", key = "purchase")
    String code;

    /** The 42 in that text, for settle and void. The same key returns the same number. */
    @NextvalSequence(value = "invoices", series = "tenant", date = "issuedOn", key = "purchase")
    long number;

    @Enumerated(EnumType.STRING)
    Status status = Status.ISSUED;

    /** Why the invoice was cancelled; empty otherwise. */
    String reason = "";

    Invoice() {}

    /** The date comes from the purchase, so that a retry on another day stores the same date. */
    Invoice(Purchase purchase) {
        this.purchase = purchase;
        this.tenant = purchase.tenant;
        this.issuedOn = purchase.deliveredOn;
    }
}
