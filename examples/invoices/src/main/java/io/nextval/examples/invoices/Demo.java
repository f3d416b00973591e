package io.nextval.examples.invoices;

import jakarta.persistence.EntityManager;

import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

import java.time.LocalDate;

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

    /** Ends with a crash between drawing a number and committing its invoice. */
    void firstDay() {
        print("committed", issue("order 1", "acme", "2026-03-31"));
        print("committed", issue("order 2", "acme", "2026-04-01"));
        print("committed", issue("order 3", "globex", "2026-04-01"));
        print("committed, back-dated", issue("order 4", "acme", "2026-03-15"));
        transaction.executeWithoutResult(
                status -> {
                    Invoice invoice = issue("order 5", "globex", "2026-04-01");
                    entities.flush();
                    print("crashing before the commit", invoice);
                    Runtime.getRuntime().halt(9);
                });
    }

    /** The retry gets the number that was drawn before the crash. */
    void secondDay() {
        print("committed", issue("order 6", "globex", "2026-04-02"));
        print("retried and committed", issue("order 5", "globex", "2026-04-01"));
    }

    private Invoice issue(String orderId, String tenant, String issuedOn) {
        return invoices.issue(orderId, tenant, LocalDate.parse(issuedOn));
    }

    private static void print(String event, Invoice invoice) {
        System.out.printf(
                "%s  %-6s  %s  %s  %s%n",
                invoice.orderId, invoice.tenant, invoice.code, invoice.issuedOn, event);
    }
}
