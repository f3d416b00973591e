package io.nextval.examples.invoices;

import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

import java.time.LocalDate;

/** Two days in the life of the application. Replace this class with your own controllers. */
@Component
class Demo {
    private final InvoiceService invoices;
    private final Accounts accounts;
    private final TransactionTemplate transaction;

    Demo(InvoiceService invoices, Accounts accounts, TransactionTemplate transaction) {
        this.invoices = invoices;
        this.accounts = accounts;
        this.transaction = transaction;
    }

    /** Ends with a crash between drawing a number and committing its invoice. */
    void firstDay() {
        print("sent", invoices.send(purchase("acme", "2026-03-31")));
        print("sent", invoices.send(purchase("acme", "2026-04-01")));
        print("sent", invoices.send(purchase("globex", "2026-04-01")));
        print("sent, back-dated", invoices.send(purchase("acme", "2026-03-15")));

        long mistake = purchase("acme", "2026-04-01");
        print("issued", invoices.issue(mistake));
        print("cancelled", invoices.cancel(mistake, "wrong customer"));

        long interrupted = purchase("globex", "2026-04-01");
        transaction.executeWithoutResult(
                status -> {
                    print("drawn; crashing before the commit", invoices.issue(interrupted));
                    Runtime.getRuntime().halt(9);
                });
    }

    /** Recovers from the crash, and prints the auditor's report. */
    void secondDay() {
        print("sent", invoices.send(purchase("globex", "2026-04-02")));
        for (Invoice missing : invoices.recover()) {
            print("recovered and sent", invoices.send(missing.purchase.id));
        }
        for (Accounts.Summary summary : accounts.summaries()) {
            System.out.printf(
                    "%n%s, fiscal year from %s: %d settled, %d void, %d open%n",
                    summary.series(),
                    summary.periodStart(),
                    summary.settled(),
                    summary.voided(),
                    summary.open());
            for (Accounts.Line line : accounts.lines(summary)) {
                String state = line.state() + (line.reason().isEmpty() ? "" : ": " + line.reason());
                System.out.printf("  %s  %s  %s%n", line.code(), line.onDate(), state);
            }
        }
    }

    private long purchase(String tenant, String deliveredOn) {
        return invoices.purchase(tenant, LocalDate.parse(deliveredOn));
    }

    private static void print(String event, Invoice invoice) {
        System.out.printf(
                "%-6s  %s  %s  %s%n", invoice.tenant, invoice.code, invoice.issuedOn, event);
    }
}
