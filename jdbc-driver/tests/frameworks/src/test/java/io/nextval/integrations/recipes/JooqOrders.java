package io.nextval.integrations.recipes;

import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.SQLDialect;
import org.jooq.Sequence;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;

import javax.sql.DataSource;

/** Recipe: jOOQ inserts rows with ids from Nextval. */
// recipe
final class JooqOrders {
    private static final Sequence<Long> ORDER_IDS =
            DSL.sequence(DSL.name("orders"), SQLDataType.BIGINT);
    private static final Table<?> ORDERS = DSL.table("orders");
    private static final Field<Long> ID = DSL.field("id", SQLDataType.BIGINT);
    private static final Field<String> ITEM = DSL.field("item", SQLDataType.VARCHAR);

    private final DSLContext jooq;

    JooqOrders(DataSource application) {
        this.jooq = DSL.using(application, SQLDialect.POSTGRES);
    }

    long insert(String item) {
        long id = jooq.nextval(ORDER_IDS);
        jooq.insertInto(ORDERS, ID, ITEM).values(id, item).execute();
        return id;
    }
}
// end of recipe
