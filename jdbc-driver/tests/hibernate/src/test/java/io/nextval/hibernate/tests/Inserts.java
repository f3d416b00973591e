package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;

import org.hibernate.SessionFactory;

import java.util.ArrayList;
import java.util.List;

/** The ways by which Hibernate inserts, the same on each database. */
final class Inserts {
    private Inserts() {}

    /** Persists invoices in one transaction; their ids as they were known before the insert. */
    static List<Long> persisted(SessionFactory factory, int rows) {
        List<Long> known = new ArrayList<>();
        factory.inTransaction(
                session -> {
                    for (int i = 0; i < rows; i++) {
                        Invoice invoice = new Invoice("customer " + i);
                        session.persist(invoice);
                        known.add(invoice.id());
                    }
                });
        return known;
    }

    /** Runs an INSERT of the query language in a transaction of its own. */
    static int byHql(SessionFactory factory, String hql) {
        return factory.fromTransaction(session -> session.createMutationQuery(hql).executeUpdate());
    }

    static void withAStatelessSession(SessionFactory factory, int rows) {
        List<Long> known = new ArrayList<>();
        factory.inStatelessTransaction(
                session -> {
                    for (int i = 0; i < rows; i++) {
                        Invoice invoice = new Invoice("stateless " + i);
                        session.insert(invoice);
                        known.add(invoice.id());
                    }
                });
        assertThat(known).hasSize(rows).doesNotHaveDuplicates();
        assertThat(Orm.ids(factory, Invoice.class)).isEqualTo(known);
    }

    static void intoJoinedTables(SessionFactory factory, int rows) {
        factory.inTransaction(
                session -> {
                    for (int i = 0; i < rows; i++) {
                        session.persist(new Car("plate " + i, i));
                    }
                });
        assertThat(
                        byHql(
                                factory,
                                "insert into Car(plate, seats) select c.plate, c.seats from Car c"))
                .isEqualTo(rows);
        assertThat(byHql(factory, "insert into Car(plate, seats) values ('x', 2), ('y', 4)"))
                .isEqualTo(2);
        assertThat(Orm.ids(factory, Car.class))
                .hasSize(2 * rows + 2)
                .doesNotHaveDuplicates()
                .isEqualTo(Orm.ids(factory, Vehicle.class));
    }
}
