package io.nextval.globalids;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

import org.jspecify.annotations.Nullable;

/** An entity that gets its ids through a wrapping URL. */
@Entity
public class Wrapped {
    @Id @GeneratedValue @Nullable Long id;
}
