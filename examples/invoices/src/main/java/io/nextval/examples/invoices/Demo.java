package io.nextval.examples.invoices;

import io.nextval.hibernate.NextvalDocuments;

import jakarta.persistence.EntityManager;

import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

import java.time.Duration;
import java.time.LocalDate;
import java.util.Objects;

/** Two days in the life of the application. Replace this class with your own controllers. */
@Component
class Demo {
    private final InvoiceService invoices;
    private final EntityManager entities;
    private final TransactionTemplate transaction;

    Demo(InvoiceService invoices, EntityManager entities, TransactionTemplate transaction) {
        this.invoices = invoices;
        this.entities = entities;
        this.transaction = transaction;
    }

    /** Ends with a crash directly after a commit. */
    void firstDay() {
        print("committed", issue("order 1", "acme", "2026-03-31"));
        print("committed", issue("order 2", "acme", "2026-04-01"));
        print("committed", issue("order 3", "globex", "2026-04-01"));
        print("committed, back-dated", issue("order 4", "acme", "2026-03-15"));
        transaction.executeWithoutResult(
                status -> {
                    print(
                            "rolled back",
                            invoices.issue("order 5", "globex", LocalDate.parse("2026-04-01")));
                    entities.flush();
                    status.setRollbackOnly();
                });
        print(
                "committed; crashing",
                invoices.issue("order 6", "globex", LocalDate.parse("2026-04-01")));
        Runtime.getRuntime().halt(9);
    }

    /** Order 6 gets its number without a retry, and order 5 has left no gap. */
    void secondDay() {
        print("found", numbered(invoices.find("order 6").orElseThrow()));
        print("committed", issue("order 7", "globex", "2026-04-02"));
    }

    private Invoice issue(String orderId, String tenant, String issuedOn) {
        return numbered(invoices.issue(orderId, tenant, LocalDate.parse(issuedOn)));
    }

    private Invoice numbered(Invoice invoice) {
        NextvalDocuments.await(entities.getEntityManagerFactory(), invoice, Duration.ofSeconds(30));
        return invoice;
    }

    private static void print(String event, Invoice invoice) {
        System.out.printf(
                "%s  %-6s  %-16s  %s  %s%n",
                invoice.orderId,
                invoice.tenant,
                Objects.toString(invoice.code, "no number"),
                invoice.issuedOn,
                event);
    }
}
