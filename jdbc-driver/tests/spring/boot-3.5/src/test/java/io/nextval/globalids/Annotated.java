package io.nextval.globalids;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.jspecify.annotations.Nullable;

/** An entity that gets its ids through the annotation. */
@Entity
public class Annotated {
    @Id
    @NextvalSequence("annotated_seq")
    @Nullable Long id;
}
