package io.nextval.integrations;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An entity that is made by copying others. */
@Entity
@Table(name = "receipts")
public class Receipt {
    @Id
    @NextvalSequence("receipts")
    private long id;

    private String item = "";

    /** For Hibernate. */
    protected Receipt() {}

    long id() {
        return id;
    }

    String item() {
        return item;
    }
}
