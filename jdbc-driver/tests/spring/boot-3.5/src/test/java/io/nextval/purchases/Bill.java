package io.nextval.purchases;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.jspecify.annotations.Nullable;

/** An entity whose number follows the transaction. */
@Entity
public class Bill {
    @Id
    @NextvalSequence(value = "bills", settle = true)
    private @Nullable Long id;
}
