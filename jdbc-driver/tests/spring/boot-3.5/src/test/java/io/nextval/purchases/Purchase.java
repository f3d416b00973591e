package io.nextval.purchases;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.jspecify.annotations.Nullable;

/** An entity whose id and receipt number come from the cluster. */
@Entity
public class Purchase {
    @Id
    @NextvalSequence("purchases")
    private @Nullable Long id;

    @NextvalSequence(value = "receipts", format = "R-{N}")
    private @Nullable String receipt;

    private String customer = "";

    /** For Hibernate. */
    protected Purchase() {}

    public Purchase(String customer) {
        this.customer = customer;
    }

    public @Nullable Long id() {
        return id;
    }

    public @Nullable String receipt() {
        return receipt;
    }

    public void transferTo(String other) {
        customer = other;
    }

    public String customer() {
        return customer;
    }
}
