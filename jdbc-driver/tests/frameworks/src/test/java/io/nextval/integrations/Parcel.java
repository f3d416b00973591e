package io.nextval.integrations;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;

/** An entity whose ids are drawn one by one: HQL's INSERT then has the call in its text. */
@Entity
@Table(name = "parcels")
public class Parcel {
    @Id
    @GeneratedValue(strategy = GenerationType.SEQUENCE, generator = "parcel_ids")
    @SequenceGenerator(name = "parcel_ids", sequenceName = "parcel_ids", allocationSize = 1)
    private long id;

    private String item = "";

    /** For Hibernate. */
    protected Parcel() {}

    long id() {
        return id;
    }

    String item() {
        return item;
    }
}
