package io.nextval.integrations.recipes;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.relational.core.mapping.event.BeforeConvertCallback;
import org.springframework.data.repository.ListCrudRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

import javax.sql.DataSource;

/** Recipe: ids for entities of Spring Data JDBC, drawn from Nextval. */
final class SpringDataRecipe {
    private SpringDataRecipe() {}

    // recipe
    @Table("orders")
    record Order(@Id @Nullable Long id, String item) {}

    interface Orders extends ListCrudRepository<Order, Long> {}

    /** Gives each new order its id before it is inserted. */
    @Component
    static class OrderIds implements BeforeConvertCallback<Order> {
        private final JdbcTemplate nextval;

        OrderIds(@Qualifier("nextval") DataSource nextval) {
            this.nextval = new JdbcTemplate(nextval);
        }

        @Override
        public Order onBeforeConvert(Order order) {
            return order.id() != null
                    ? order
                    : new Order(
                            nextval.queryForObject("SELECT nextval('orders')", Long.class),
                            order.item());
        }
    }
    // end of recipe
}
