package io.nextval.hibernate.documents;

import static java.util.Objects.requireNonNullElse;

import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.mapping.ArgumentAttribute;
import io.nextval.hibernate.mapping.ArgumentAttribute.Role;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.SeriesOptions;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.KeyedDraws;
import io.nextval.numbering.workers.Claim;
import io.nextval.numbering.workers.CommittedRows;

import org.hibernate.Hibernate;
import org.hibernate.HibernateException;
import org.hibernate.Session;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.query.SelectionQuery;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The rows of an attribute with {@code settle}. Their keys do not name them, so it searches them by
 * number. Other tenants, series and periods have the same numbers, and a row from before the
 * accounts may too. Thread-safe.
 */
final class SettledRows implements CommittedRows {
    private final NextvalCluster cluster;
    private final EntityRows rows;
    private final MappedAttribute attribute;
    private final @Nullable String tenantAttribute;
    private final Map<Role, ArgumentAttribute> arguments = new EnumMap<>(Role.class);
    private final Consumer<List<Claim>> settledBefore;

    /** A row that has a number in a series. An absent text is empty. */
    record Match(Object id, Account account, String key, @Nullable LocalDate date) {
        boolean hasKey() {
            return !key.isEmpty() && !account.key().isEmpty();
        }
    }

    SettledRows(NextvalCluster cluster, EntityRows rows, Consumer<List<Claim>> settledBefore) {
        this.cluster = cluster;
        this.rows = rows;
        this.attribute = rows.attribute;
        this.settledBefore = settledBefore;
        this.tenantAttribute = attribute.tenantAttribute();
        ArgumentAttribute.of(attribute.definition())
                .forEach(each -> arguments.put(each.role(), each));
    }

    EntityRows rows() {
        return rows;
    }

    @Override
    public String name() {
        return rows.name();
    }

    @Override
    public SequenceName sequence() {
        return rows.sequence();
    }

    @Override
    public Map<Object, Document> read(List<Object> ids) {
        return rows.read(ids);
    }

    @Override
    public void settledBefore(List<Claim> claims) {
        settledBefore.accept(claims);
    }

    @Override
    public List<Claim> claims(List<Account> open) throws SQLException {
        if (!tellsTenants()) {
            throw new HibernateException(
                    "the sequence's name contains {tenant}, but the rows do not show their tenant; add a @TenantId attribute, or settle the open numbers with nextval reconcile");
        }
        List<Match> matches = rows.sessions.read(rows.tenant, session -> matches(session, open));
        List<Claim> claims = new ArrayList<>();
        for (Match match : matches) {
            if (belongs(match) && !mayBeRedated(match, matches)) {
                claims.add(new Claim(match.id, match.account.value(asText()), match.account.ref()));
            }
        }
        return claims;
    }

    /** The rows that have these numbers of one sequence. */
    List<Match> holders(Session session, List<Account> accounts) {
        return tellsTenants()
                ? matches(session, accounts).stream().filter(this::belongs).toList()
                : List.of();
    }

    private boolean tellsTenants() {
        return !sequence().hasTenant() || tenantAttribute != null;
    }

    private boolean asText() {
        return attribute.type() == IdType.STRING;
    }

    /** A text names its period, and a bare number does not. */
    private boolean needsDate(Match match) {
        Account account = match.account;
        return !match.hasKey()
                && !account.periodStart().isEmpty()
                && account.value(asText()).equals(account.value(false));
    }

    private boolean belongs(Match match) {
        return match.hasKey()
                ? KeyedDraws.Call.isAttemptOf(match.key, match.account.key())
                : !needsDate(match) || String.valueOf(match.date).equals(match.account.date());
    }

    /** Whether the same number of a period nearby has lost its row, which may then be this one. */
    private boolean mayBeRedated(Match match, List<Match> all) throws SQLException {
        Account account = match.account;
        if (!needsDate(match)) {
            return false;
        }
        SeriesOptions options =
                requireNonNullElse(cluster.options(account.sequence()), SeriesOptions.NONE);
        LocalDate day = LocalDate.parse(account.date());
        return cluster
                .accounts()
                .settledDates(account.sequence(), account.series(), account.number())
                .stream()
                .filter(date -> Math.abs(date.getYear() - day.getYear()) <= 1)
                .anyMatch(
                        date ->
                                all.stream()
                                        .noneMatch(
                                                row ->
                                                        row.account.equals(account)
                                                                && row.date != null
                                                                && options.inOnePeriod(
                                                                        row.date, date)));
    }

    private List<Match> matches(Session session, List<Account> accounts) {
        List<Match> matches = new ArrayList<>();
        for (List<Account> ofSeries :
                accounts.stream()
                        .filter(each -> attribute.type().holds(each.number()))
                        .collect(Collectors.groupingBy(Account::series))
                        .values()) {
            for (List<Account> batch : Batches.of(ofSeries)) {
                Map<String, List<Account>> byValue =
                        batch.stream()
                                .collect(
                                        Collectors.groupingBy(
                                                each -> each.value(asText()).stripTrailing()));
                for (Object entity : select(session, batch)) {
                    addMatches(
                            (SharedSessionContractImplementor) session,
                            Hibernate.unproxy(entity),
                            byValue,
                            matches);
                }
                session.clear();
            }
        }
        return matches;
    }

    private void addMatches(
            SharedSessionContractImplementor session,
            Object entity,
            Map<String, List<Account>> byValue,
            List<Match> matches) {
        Object id = rows.persister.getIdentifier(entity, session);
        Object value =
                attribute.isId() ? id : rows.persister.getPropertyValue(entity, attribute.name());
        String date = text(Role.DATE, session, entity);
        for (Account account : byValue.getOrDefault(Document.text(value), List.of())) {
            boolean ofTenant =
                    !attribute.definition().sequence().hasTenant()
                            || tenantAttribute == null
                            || String.valueOf(
                                            Document.text(
                                                    rows.persister.getPropertyValue(
                                                            entity, tenantAttribute)))
                                    .equals(
                                            attribute
                                                    .definition()
                                                    .sequence()
                                                    .tenantOf(account.sequence()));
            if (ofTenant && text(Role.SERIES, session, entity).equals(account.series())) {
                matches.add(
                        new Match(
                                id,
                                account,
                                text(Role.KEY, session, entity),
                                date.isEmpty() ? null : LocalDate.parse(date)));
            }
        }
    }

    private String text(Role role, SharedSessionContractImplementor session, Object entity) {
        ArgumentAttribute argument = arguments.get(role);
        return argument == null || argument.isNull(session, entity)
                ? ""
                : argument.text(session, entity);
    }

    private List<Object> select(Session session, List<Account> accounts) {
        ArgumentAttribute series = arguments.get(Role.SERIES);
        // With the series, the database can use an index on series and number.
        Map.Entry<String, Object> ofSeries =
                series == null ? null : series.condition(rows.persister, accounts.get(0).series());
        SelectionQuery<Object> query =
                session.createSelectionQuery(
                        "select e"
                                + rows.from()
                                + " where e."
                                + attribute.name()
                                + " in (:numbers)"
                                + (ofSeries == null
                                        ? ""
                                        : " and e." + ofSeries.getKey() + " = :series"),
                        Object.class);
        query.setParameterList(
                "numbers",
                Batches.padded(accounts).stream()
                        .map(
                                each ->
                                        asText()
                                                ? each.value(true)
                                                : attribute
                                                        .type()
                                                        .id(each.number(), each.sequence()))
                        .toList());
        if (ofSeries != null) {
            query.setParameter("series", ofSeries.getValue());
        }
        return query.getResultList();
    }
}
