package io.nextval.integrations.recipes;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Options;
import org.apache.ibatis.annotations.Options.FlushCachePolicy;
import org.apache.ibatis.annotations.Select;

/** Recipe: a mapper of MyBatis with global ids. */
final class MyBatisRecipe {
    private MyBatisRecipe() {}

    // recipe
    interface Orders {
        @Insert("INSERT INTO orders (id, item) VALUES (nextval('orders'), #{item})")
        @Options(useGeneratedKeys = true, keyProperty = "id", keyColumn = "id")
        void insert(Order order);

        @Select("SELECT nextval('orders')")
        @Options(flushCache = FlushCachePolicy.TRUE, useCache = false)
        long nextId();
    }

    // end of recipe

    static final class Order {
        private long id;
        private String item;

        Order(String item) {
            this.item = item;
        }

        public long getId() {
            return id;
        }

        public void setId(long id) {
            this.id = id;
        }

        public String getItem() {
            return item;
        }

        public void setItem(String item) {
            this.item = item;
        }
    }
}
