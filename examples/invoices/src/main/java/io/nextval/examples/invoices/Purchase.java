package io.nextval.examples.invoices;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

import java.time.LocalDate;

/** Something that a tenant has sold. Each purchase gets exactly one invoice. */
@Entity
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields
class Purchase {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    long id;

    String tenant;
    LocalDate deliveredOn;

    Purchase() {}

    Purchase(String tenant, LocalDate deliveredOn) {
        this.tenant = tenant;
        this.deliveredOn = deliveredOn;
    }
}
