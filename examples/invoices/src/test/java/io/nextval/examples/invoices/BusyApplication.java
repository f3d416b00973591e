package io.nextval.examples.invoices;

import jakarta.persistence.EntityManager;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * The example under load, in a process that the test kills. It issues numbered orders until its
 * input ends, and prints a line for each.
 */
final class BusyApplication {
    static final int TENANTS = 50;
    static final int THREADS = 2;

    private static final LocalDate DAY = LocalDate.of(2027, 3, 31);

    private BusyApplication() {}

    /** The arguments are the name of this instance, and the settings of the application. */
    public static void main(String[] args) throws Exception {
        try (ConfigurableApplicationContext context =
                new SpringApplicationBuilder(InvoicesApplication.class).run(args)) {
            AtomicBoolean ended = new AtomicBoolean();
            List<Thread> clerks =
                    IntStream.range(0, THREADS)
                            .mapToObj(i -> new Thread(() -> work(context, args[0] + i, ended)))
                            .toList();
            clerks.forEach(Thread::start);
            System.in.readAllBytes();
            ended.set(true);
            for (Thread clerk : clerks) {
                clerk.join();
            }
        }
    }

    /**
     * Begins with the order that a kill has interrupted, as a message queue would deliver it again.
     */
    private static void work(
            ConfigurableApplicationContext context, String clerk, AtomicBoolean ended) {
        InvoiceService invoices = context.getBean(InvoiceService.class);
        int next =
                context.getBean(JdbcClient.class)
                        .sql("SELECT count(*) FROM invoice WHERE order_id LIKE ?")
                        .param(clerk + "-%")
                        .query(Integer.class)
                        .single();
        do {
            String order = clerk + "-" + next;
            String tenant = "tenant " + next % TENANTS;
            if (next % 7 == 0) {
                context.getBean(TransactionTemplate.class)
                        .executeWithoutResult(
                                status -> {
                                    invoices.issue(order, tenant, DAY);
                                    context.getBean(EntityManager.class).flush();
                                    status.setRollbackOnly();
                                });
            }
            System.out.println("issued " + invoices.issue(order, tenant, DAY).code);
            next++;
        } while (!ended.get());
    }
}
