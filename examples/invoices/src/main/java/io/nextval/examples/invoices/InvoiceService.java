package io.nextval.examples.invoices;

import jakarta.persistence.EntityManager;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

import java.time.LocalDate;
import java.util.Optional;

@Service
class InvoiceService {
    private final EntityManager entities;

    InvoiceService(EntityManager entities) {
        this.entities = entities;
    }

    /**
     * Stores the invoice of an order, or returns the one that it has. Its number follows the
     * commit.
     */
    @Transactional
    Invoice issue(String orderId, String tenant, LocalDate issuedOn) {
        Invoice invoice = find(orderId).orElse(null);
        if (invoice == null) {
            invoice = new Invoice(orderId, tenant, issuedOn);
            entities.persist(invoice);
        }
        return invoice;
    }

    Optional<Invoice> find(String orderId) {
        return entities
                .createQuery("from Invoice where orderId = :order", Invoice.class)
                .setParameter("order", orderId)
                .getResultList()
                .stream()
                .findFirst();
    }
}
