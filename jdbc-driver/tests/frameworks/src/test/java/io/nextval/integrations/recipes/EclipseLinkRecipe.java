package io.nextval.integrations.recipes;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** Recipe: an entity of EclipseLink with global ids. */
final class EclipseLinkRecipe {
    private EclipseLinkRecipe() {}

    // recipe
    @Entity
    @Table(name = "orders")
    public static class Order {
        @Id
        @GeneratedValue(generator = "orders")
        @SequenceGenerator(name = "orders", sequenceName = "orders", allocationSize = 50)
        @Nullable Long id;

        @Nullable String item;
    }

    // end of recipe
}
