package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.ArgumentAttribute.Role;

import org.hibernate.HibernateException;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.StatelessSessionBuilder;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.query.SelectionQuery;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Settles the open numbers whose rows exist, at startup and then periodically, on a thread of its
 * own. It covers a crash or a lost connection between a commit and its settlement. It never voids:
 * a number without a row may belong to a slow transaction, or to another database.
 */
final class OpenNumberSweeper {
    private static final int STOP_SECONDS = 10;

    private final NextvalCluster cluster;
    private final SessionFactoryImplementor factory;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    task -> {
                        Thread daemon = new Thread(task, "nextval-settle");
                        daemon.setDaemon(true);
                        return daemon;
                    });

    /** A failure that persists is logged once. */
    private final Map<SequenceName, String> lastFailures = new HashMap<>();

    private OpenNumberSweeper(NextvalCluster cluster, SessionFactoryImplementor factory) {
        this.cluster = cluster;
        this.factory = factory;
    }

    /** Returns null if there is nothing to sweep, or the application has turned it off. */
    static @Nullable OpenNumberSweeper start(
            NextvalCluster cluster,
            SessionFactoryImplementor factory,
            List<MappedAttribute> attributes) {
        int seconds = cluster.settleSeconds();
        if (attributes.isEmpty() || seconds == 0) {
            return null;
        }
        OpenNumberSweeper sweeper = new OpenNumberSweeper(cluster, factory);
        Runnable sweep = () -> attributes.forEach(sweeper::trySweep);
        sweeper.thread.execute(sweep); // also runs if the factory is closed at once
        var unused =
                sweeper.thread.scheduleWithFixedDelay(sweep, seconds, seconds, TimeUnit.SECONDS);
        return sweeper;
    }

    /** Lets a running sweep finish, since it needs the factory. */
    void stop() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private void trySweep(MappedAttribute attribute) {
        SequenceName name = attribute.definition().sequence();
        attempt(
                name,
                () -> {
                    if (name.hasTenant()) {
                        cluster.accounts()
                                .ofTenants(name)
                                .forEach(
                                        (tenant, sequence) ->
                                                attempt(
                                                        sequence,
                                                        () -> sweep(attribute, sequence, tenant)));
                    } else {
                        SequenceName sequence = cluster.accounts().withAccounts(name);
                        if (sequence == null) {
                            throw new HibernateException(
                                    "it does not exist, keeps no accounts, or this user may not read them");
                        }
                        sweep(attribute, sequence, null);
                    }
                });
    }

    private interface Work {
        void run() throws SQLException;
    }

    private void attempt(SequenceName sequence, Work work) {
        try {
            work.run();
            lastFailures.remove(sequence);
        } catch (SQLException | RuntimeException e) {
            if (!e.toString().equals(lastFailures.put(sequence, e.toString()))) {
                Advice.leftOpen("look for the rows of the open numbers", sequence, e);
            }
        }
    }

    private void sweep(MappedAttribute attribute, SequenceName sequence, @Nullable String tenant)
            throws SQLException {
        List<AccountCalls.Counter> counters = cluster.accounts().withOpenNumbers(sequence);
        if (counters.isEmpty()) {
            return;
        }
        Rows rows =
                new Rows(
                        attribute,
                        Objects.requireNonNullElse(cluster.options(sequence), SeriesOptions.NONE));
        int settled = 0;
        RuntimeException failure = null;
        for (AccountCalls.Counter counter : counters) {
            try {
                settled += sweep(rows, counter, tenant);
            } catch (RuntimeException e) {
                failure = e;
            } // the database of one tenant must not hold back the others
        }
        if (settled > 0) {
            Advice.settledLater(sequence, settled);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private int sweep(Rows rows, AccountCalls.Counter counter, @Nullable String tenant)
            throws SQLException {
        int settled = 0;
        List<AccountCalls.Account> open = cluster.accounts().open(counter, Long.MIN_VALUE);
        while (!open.isEmpty()) {
            List<NumberRef> stored = new ArrayList<>();
            for (Optional<Object> each : rows.tenants(counter, tenant)) {
                rows.stored(counter, open, each)
                        .forEach(
                                account ->
                                        stored.add(
                                                new NumberRef(
                                                        counter.sequence(),
                                                        NumberRef.By.NUMBER,
                                                        Long.toString(account.number()),
                                                        counter.series(),
                                                        account.date().isEmpty()
                                                                ? counter.periodStart()
                                                                : account.date())));
            }
            cluster.accounts().end(stored, null);
            settled += stored.size();
            long last = open.get(open.size() - 1).number();
            open = last == Long.MAX_VALUE ? List.of() : cluster.accounts().open(counter, last + 1);
        }
        return settled;
    }

    /** The rows of one attribute. */
    private final class Rows {
        private final MappedAttribute attribute;
        private final SeriesOptions options;
        private final boolean isCode;
        private final EntityPersister persister;
        private final Map<Role, ArgumentAttribute> arguments = new EnumMap<>(Role.class);

        Rows(MappedAttribute attribute, SeriesOptions options) {
            this.attribute = attribute;
            this.options = options;
            this.isCode = attribute.type() == IdType.STRING && !options.format().isEmpty();
            this.persister =
                    factory.getMappingMetamodel()
                            .getEntityDescriptor(
                                    requireNonNull(attribute.entity()).getEntityName());
            ArgumentAttribute.of(attribute.definition())
                    .forEach(each -> arguments.put(each.role(), each));
        }

        /** The tenants that may have a counter's rows; one empty element without multi-tenancy. */
        List<Optional<Object>> tenants(AccountCalls.Counter counter, @Nullable String ofSequence) {
            ArgumentAttribute series = arguments.get(Role.SERIES);
            String known =
                    ofSequence != null
                            ? ofSequence
                            : series != null && series.isTenantId(persister)
                                    ? counter.series()
                                    : null;
            if (known != null) {
                return List.of(
                        Optional.of(factory.getTenantIdentifierJavaType().fromString(known)));
            }
            List<Object> seen = cluster.settlements().tenants();
            boolean needsTenant =
                    factory.getSessionFactoryOptions().isMultiTenancyEnabled()
                            || factory.getCurrentTenantIdentifierResolver() != null;
            return seen.isEmpty() && !needsTenant
                    ? List.of(Optional.empty())
                    : seen.stream().map(Optional::of).toList();
        }

        /** Those of the open numbers that a committed row has. */
        List<AccountCalls.Account> stored(
                AccountCalls.Counter counter,
                List<AccountCalls.Account> open,
                Optional<Object> tenant) {
            Map<String, AccountCalls.Account> byText = new HashMap<>();
            open.stream()
                    .filter(account -> attribute.type().holds(account.number()))
                    .forEach(
                            account ->
                                    byText.put(
                                            isCode
                                                    ? account.code()
                                                    : Long.toString(account.number()),
                                            account));
            StatelessSessionBuilder builder = ((SessionFactory) factory).withStatelessOptions();
            try (StatelessSession session =
                    (tenant.isPresent() ? builder.tenantIdentifier(tenant.get()) : builder)
                            .openStatelessSession()) {
                SharedSessionContractImplementor internal =
                        (SharedSessionContractImplementor) session;
                if (session.doReturningWork(Connection::getTransactionIsolation)
                        == Connection.TRANSACTION_READ_UNCOMMITTED) {
                    throw new HibernateException(
                            "the connection reads uncommitted rows, which do not prove a commit");
                }
                List<AccountCalls.Account> stored = new ArrayList<>();
                for (Object entity :
                        byText.isEmpty() ? List.of() : select(session, counter, byText.values())) {
                    Object value =
                            attribute.isId()
                                    ? persister.getIdentifier(entity, internal)
                                    : persister.getPropertyValue(entity, attribute.name());
                    AccountCalls.Account account =
                            byText.get(
                                    isCode
                                            ? value.toString().stripTrailing()
                                            : String.valueOf(IdType.number(value)));
                    if (account != null && belongs(entity, internal, counter, account)) {
                        stored.add(account);
                    }
                }
                return stored;
            }
        }

        private List<Object> select(
                StatelessSession session,
                AccountCalls.Counter counter,
                Collection<AccountCalls.Account> open) {
            ArgumentAttribute series = arguments.get(Role.SERIES);
            // With the series, the database can use an index on series and number.
            Map.Entry<String, Object> ofSeries =
                    series == null ? null : series.condition(persister, counter.series());
            SelectionQuery<Object> query =
                    session.createSelectionQuery(
                            "select e from "
                                    + requireNonNull(attribute.entity()).getJpaEntityName()
                                    + " e where e."
                                    + attribute.name()
                                    + " in (:numbers)"
                                    + (ofSeries == null
                                            ? ""
                                            : " and e." + ofSeries.getKey() + " = :series"),
                            Object.class);
            query.setParameterList(
                    "numbers",
                    open.stream()
                            .map(
                                    account ->
                                            isCode
                                                    ? account.code()
                                                    : attribute
                                                            .type()
                                                            .id(
                                                                    account.number(),
                                                                    counter.sequence()))
                            .toList());
            if (ofSeries != null) {
                query.setParameter("series", ofSeries.getValue());
            }
            return query.getResultList();
        }

        /**
         * Other series and periods have the same numbers, and a row from before the accounts may
         * too.
         */
        private boolean belongs(
                Object entity,
                SharedSessionContractImplementor session,
                AccountCalls.Counter counter,
                AccountCalls.Account account) {
            Function<Role, Optional<String>> text =
                    role ->
                            Optional.ofNullable(arguments.get(role))
                                    .map(argument -> argument.text(session, entity));
            try {
                Optional<String> key =
                        account.key().isEmpty() ? Optional.empty() : text.apply(Role.KEY);
                return text.apply(Role.SERIES).orElse("").equals(counter.series())
                        && key.map(account.key()::equals)
                                .orElseGet(
                                        () ->
                                                isCode
                                                        || counter.periodStart().isEmpty()
                                                        || text.apply(Role.DATE)
                                                                .filter(
                                                                        date ->
                                                                                options.periodStart(
                                                                                                LocalDate
                                                                                                        .parse(
                                                                                                                date))
                                                                                        .toString()
                                                                                        .equals(
                                                                                                counter
                                                                                                        .periodStart()))
                                                                .isPresent());
            } catch (HibernateException e) {
                return false;
            } // one of the attributes is null
        }
    }
}
