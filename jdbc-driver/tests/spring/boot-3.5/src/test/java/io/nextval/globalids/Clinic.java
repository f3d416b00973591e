package io.nextval.globalids;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** The entities of the application in {@code docs/start/existing-application.md}. */
public final class Clinic {
    private Clinic() {}

    /** An owner before the cut-over. */
    @Entity(name = "Owner")
    @Table(name = "owners")
    public static class LocalOwner {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @Nullable Integer id;
    }

    /** An owner after the cut-over. */
    @Entity(name = "Owner")
    @Table(name = "owners")
    public static class GlobalOwner {
        @Id
        @NextvalSequence("owners_id_seq")
        @Nullable Integer id;
    }

    /** Draws from {@code pets_seq}, and does not change. */
    @Entity(name = "Pet")
    @Table(name = "pets")
    public static class Pet {
        @Id @GeneratedValue @Nullable Long id;
    }
}
