package io.nextval.examples.invoices;

import io.nextval.examples.invoices.Invoice.Status;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;

import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

import java.time.LocalDate;
import java.util.List;

/** Issues, sends and cancels invoices. Any instance may repeat those steps after a crash. */
@Service
class InvoiceService {
    private final EntityManager entities;
    private final TransactionTemplate transaction;
    private final Accounts accounts;

    InvoiceService(EntityManager entities, TransactionTemplate transaction, Accounts accounts) {
        this.entities = entities;
        this.transaction = transaction;
        this.accounts = accounts;
    }

    /** Commits a purchase and returns its id, which is the idempotency key of its invoice. */
    long purchase(String tenant, LocalDate deliveredOn) {
        Purchase purchase = new Purchase(tenant, deliveredOn);
        transaction.executeWithoutResult(status -> entities.persist(purchase));
        return purchase.id;
    }

    /** Stores the invoice of a purchase, or returns the one that the purchase already has. */
    Invoice issue(long purchaseId) {
        return transaction.execute(status -> invoiceOf(purchaseId));
    }

    /** Marks the invoice as sent, and settles its number. */
    Invoice send(long purchaseId) {
        return finish(purchaseId, Status.SENT, "");
    }

    /** Cancels an invoice that was not sent, and voids its number. */
    Invoice cancel(long purchaseId, String reason) {
        return finish(purchaseId, Status.CANCELLED, reason);
    }

    /** Completes what a crash interrupted, and returns the invoices that were missing. */
    List<Invoice> recover() {
        String unbilled =
                "select p.id from Purchase p where not exists (from Invoice i where i.purchase = p) order by p.id";
        List<Invoice> missing =
                entities.createQuery(unbilled, Long.class).getResultList().stream()
                        .map(this::issue)
                        .toList();
        accounts.openPurchases().forEach(purchaseId -> accounts.record(issue(purchaseId)));
        return missing;
    }

    private Invoice finish(long purchaseId, Status outcome, String reason) {
        Invoice finished =
                transaction.execute(
                        status -> {
                            Invoice invoice = invoiceOf(purchaseId);
                            if (invoice.status == Status.ISSUED) {
                                invoice.status = outcome;
                                invoice.reason = reason;
                            } else if (invoice.status != outcome) {
                                throw new IllegalStateException(
                                        invoice.code + " is already " + invoice.status);
                            }
                            return invoice;
                        });
        // Only after the commit, because settle and void cannot be rolled back.
        accounts.record(finished);
        return finished;
    }

    /** Locks the purchase, so that concurrent callers get the same invoice. */
    private Invoice invoiceOf(long purchaseId) {
        Purchase purchase =
                entities.find(Purchase.class, purchaseId, LockModeType.PESSIMISTIC_WRITE);
        Invoice invoice =
                entities.createQuery("from Invoice where purchase = :purchase", Invoice.class)
                        .setParameter("purchase", purchase)
                        .getSingleResultOrNull();
        if (invoice == null) {
            invoice = new Invoice(purchase);
            entities.persist(invoice);
        }
        return invoice;
    }
}
