package io.nextval.integrations.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.nextval.integrations.Postgres;
import io.nextval.integrations.Sql;
import io.nextval.jdbc.NextvalDataSource;

import kotlin.Unit;

import org.jetbrains.exposed.v1.core.Column;
import org.jetbrains.exposed.v1.core.Table;
import org.jetbrains.exposed.v1.jdbc.Database;
import org.jetbrains.exposed.v1.jdbc.ExposedConnectionImpl;
import org.jetbrains.exposed.v1.jdbc.QueriesKt;
import org.jetbrains.exposed.v1.jdbc.transactions.TransactionManager;
import org.jetbrains.exposed.v1.jdbc.transactions.TransactionsKt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.util.List;

/** The recipe for Exposed, with the arguments that Kotlin supplies by default. */
@Timeout(60)
final class ExposedRecipeIT {
    private static final String CLUSTER = "mem:ExposedRecipeIT";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("exposed_recipe");

    private final Table orders = new Table("orders");
    private final Column<Integer> id =
            orders.autoIncrement(orders.integer("id", null), "order_ids");
    private final Column<String> item = orders.text("item", null, false);

    @Test
    void eachInsertInOneTransactionDrawsANewNumber() throws SQLException {
        POSTGRES.execute("CREATE TABLE orders (id integer PRIMARY KEY, item text NOT NULL)");
        Sql.execute("jdbc:nextval:" + CLUSTER, "CREATE SEQUENCE order_ids START 100");

        Database database = connect(POSTGRES.wrappedUrl(CLUSTER, "order_ids"));
        List<Integer> ids =
                TransactionsKt.transaction(
                        database, null, null, transaction -> List.of(insert(), insert(), insert()));

        assertThat(ids).containsExactly(100, 101, 102);
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM orders ORDER BY id"))
                .containsExactly(100L, 101L, 102L);
    }

    @Test
    void exposedTakesNoUrlOfTheDriverAndNoDirectConnection() {
        String url = POSTGRES.wrappedUrl(CLUSTER, "order_ids");
        assertThatIllegalStateException()
                .isThrownBy(
                        () ->
                                Database.Companion.connect(
                                        url,
                                        "io.nextval.jdbc.NextvalDriver",
                                        "",
                                        "",
                                        connection -> Unit.INSTANCE,
                                        null,
                                        new ExposedConnectionImpl(),
                                        ExposedRecipeIT::manager))
                .withMessageContaining("Can't resolve dialect for connection");
        assertThatIllegalStateException()
                .isThrownBy(() -> connect("jdbc:nextval:" + CLUSTER).getDialect())
                .withMessageContaining("Unsupported driver");
    }

    private Integer insert() {
        return QueriesKt.insert(
                        orders,
                        (table, row) -> {
                            row.set(item, "tea");
                            return Unit.INSTANCE;
                        })
                .get(id);
    }

    private static Database connect(String url) {
        NextvalDataSource source = new NextvalDataSource();
        source.setUrl(url);
        return Database.Companion.connect(
                source,
                connection -> Unit.INSTANCE,
                null,
                new ExposedConnectionImpl(),
                ExposedRecipeIT::manager);
    }

    private static TransactionManager manager(Database database) {
        return new TransactionManager(database, null);
    }
}
