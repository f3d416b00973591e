package io.nextval.hibernate.generation;

import io.nextval.hibernate.documents.ClusterService;
import io.nextval.hibernate.documents.FactoryDocuments;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.KeyedDraws;
import io.nextval.rules.SqlQuotes;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Set;

/** Decides whether an entity may store a number that was drawn earlier. Thread-safe. */
final class DocumentChecks {
    private final ClusterService service;
    private final Definition definition;

    DocumentChecks(ClusterService service, Definition definition) {
        this.service = service;
        this.definition = definition;
    }

    /**
     * Checks the number of a known key, and returns false if it is void.
     *
     * @throws SQLException 55000 if it belongs to another document or another date
     */
    boolean mayReuse(
            SharedSessionContractImplementor session,
            Object entity,
            UsedSequence used,
            KeyedDraws.Call call,
            Object codeOrNumber)
            throws SQLException {
        SequenceName sequence = used.withSchema();
        if (sequence == null) {
            throw refusal(
                    "the sequence "
                            + used.sequence()
                            + " keeps no accounts that this user may read; add WITH ACCOUNTS, or grant USAGE on it");
        }
        Account account =
                service
                        .cluster()
                        .accounts()
                        .find(sequence, call.seriesOrEmpty(), codeOrNumber)
                        .stream()
                        .filter(each -> each.key().equals(call.key()))
                        .findFirst()
                        .orElse(null);
        if (account != null && account.isVoid()) {
            return false;
        }
        // A key can be older than the accounts, or outlive a forgotten one.
        Set<FactoryDocuments.Holder> holders =
                service.documents(session)
                        .holders(
                                session,
                                definition,
                                account != null
                                        ? account
                                        : Account.assumed(
                                                NumberRef.ofKey(
                                                        sequence, call.seriesOrEmpty(), call.key()),
                                                codeOrNumber.toString()));
        boolean isOwn = holders.remove(FactoryDocuments.Holder.of(session, entity));
        if (!holders.isEmpty()
                || service.settlements()
                        .isTaken(
                                session,
                                entity,
                                NumberRef.ofKey(used.sequence(), call.seriesOrEmpty(), call.key()))
                || (account != null && !account.isOpen() && !isOwn)) {
            throw refusal(
                    "the key \"%s\" already has the number %s, which belongs to %s. If this is a retry, load that document. Otherwise give each document a key of its own among all that share the sequence, or use afterCommit = true"
                            .formatted(
                                    call.key(),
                                    codeOrNumber,
                                    holders.isEmpty()
                                            ? "another document"
                                            : holders.iterator().next()));
        }
        if (account != null) {
            checkDate(used, account, codeOrNumber instanceof String, call.date());
        }
        return true;
    }

    /** Checks a number that the application has set. */
    void checkAssigned(
            SharedSessionContractImplementor session,
            Object entity,
            UsedSequence used,
            Account account,
            boolean asText,
            @Nullable String date)
            throws SQLException {
        Set<FactoryDocuments.Holder> holders =
                service.documents(session).holders(session, definition, account);
        holders.remove(FactoryDocuments.Holder.of(session, entity));
        if (!holders.isEmpty()) {
            throw refusal(
                    "the number "
                            + account.value(asText)
                            + " belongs to "
                            + holders.iterator().next()
                            + "; clear the attribute to draw a new number");
        }
        checkDate(used, account, asText, date);
    }

    private void checkDate(
            UsedSequence used, Account account, boolean asText, @Nullable String date)
            throws SQLException {
        if (date == null || account.date().isEmpty()) {
            return;
        }
        LocalDate drawn = LocalDate.parse(account.date());
        LocalDate stored = LocalDate.parse(date);
        if (!used.options().inOnePeriod(drawn, stored)
                || used.options().contradicts(drawn, stored, asText)) {
            String series =
                    account.series().isEmpty()
                            ? ""
                            : ", series => " + SqlQuotes.literal(account.series());
            throw refusal(
                    "the number %s was drawn for %s, and its period, text or order contradicts the date %s. Store the first date%s"
                            .formatted(
                                    account.value(asText),
                                    drawn,
                                    stored,
                                    account.isOpen()
                                            ? ", or retry after SELECT void(%s, %s, 'redated'%s, on_date => '%s')"
                                                    .formatted(
                                                            account.sequence().literal(),
                                                            account.number(),
                                                            series,
                                                            drawn)
                                            : ""));
        }
    }

    private SQLException refusal(String message) {
        return new SQLException(definition.where() + ": " + message, "55000");
    }
}
