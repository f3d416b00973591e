package io.nextval.integrations.recipes;

import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Sequence;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.repository.ListCrudRepository;

/** Recipe: ids for entities of Spring Data JDBC, drawn from Nextval. */
final class SpringDataRecipe {
    private SpringDataRecipe() {}

    // recipe
    @Table("orders")
    record Order(@Id @Sequence("orders") @Nullable Long id, String item) {}

    interface Orders extends ListCrudRepository<Order, Long> {}
    // end of recipe
}
