package io.nextval.hibernate.cluster;

import static java.util.Objects.requireNonNullElse;

import io.nextval.hibernate.mapping.Advice;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.SeriesOptions;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.SummaryAge;

import org.hibernate.tool.schema.spi.SchemaManagementException;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.logging.Level;

/**
 * Creates or validates the sequences of a factory, according to the schema generation settings.
 * Runs after Hibernate's own generation and load script, so that a new sequence starts after the
 * existing rows.
 */
public final class SequencePlaces {
    private final NextvalCluster cluster;
    private final ExistingRows rows;

    public SequencePlaces(NextvalCluster cluster, ExistingRows rows) {
        this.cluster = cluster;
        this.rows = rows;
    }

    /**
     * Creates or checks the sequences; those of tenants come into being with their first number.
     */
    public void prepare(List<MappedAttribute> attributes) {
        Map<SequenceName, List<MappedAttribute>> sequences = new LinkedHashMap<>();
        for (MappedAttribute each : attributes) {
            SequenceName name = each.definition().sequence();
            if (!name.hasTenant() && cluster.schemaAction() != SchemaAction.NOTHING) {
                sequences.computeIfAbsent(name, unseen -> new ArrayList<>()).add(each);
            }
        }
        if (sequences.isEmpty()) {
            cluster.connectInBackground();
            return;
        }
        String outage = cluster.outage();
        if (outage != null) {
            sequences.entrySet().removeIf(each -> postpone(each.getKey(), each.getValue(), outage));
        }
        prepare(sequences);
    }

    /** Documents are numbered and settled in the background too, so their checks cannot wait. */
    private boolean postpone(SequenceName name, List<MappedAttribute> users, String outage) {
        if (users.stream().anyMatch(each -> each.definition().isFixed())) {
            return false;
        }
        // The first id is drawn within a transaction, which must not be used for this.
        boolean greatest = merged(users).incrementBy() > 0;
        boolean creates = cluster.schemaAction() != SchemaAction.VALIDATE;
        ExistingRows known =
                rows.readNow(
                        users.stream().filter(each -> creates || each.isId()).toList(), greatest);
        cluster.postpone(
                name, () -> new SequencePlaces(cluster, known).prepare(Map.of(name, users)));
        cluster.log()
                .write(
                        Level.WARNING,
                        "the Nextval cluster is unavailable, so sequence %s will be checked before its first id. The error: %s"
                                .formatted(name, outage));
        return true;
    }

    private void prepare(Map<SequenceName, List<MappedAttribute>> sequences) {
        List<String> missing = new ArrayList<>();
        Set<String> statements = new LinkedHashSet<>();
        sequences.forEach(
                (name, users) -> {
                    if (existsAndMatches(name, users)) {
                        return;
                    }
                    if (cluster.schemaAction() == SchemaAction.VALIDATE) {
                        missing.add(
                                "missing sequence ["
                                        + name
                                        + "] in the Nextval cluster, used by "
                                        + users.get(0).definition().where());
                        if (!name.schema().isEmpty()) {
                            statements.add("CREATE SCHEMA IF NOT EXISTS " + name.schemaSql());
                        }
                        Definition wanted = merged(users);
                        statements.add(wanted.createSql(name, start(wanted, users)));
                    } else {
                        create(name, users);
                    }
                });
        if (!missing.isEmpty()) {
            throw new SchemaManagementException(
                    "Schema validation: "
                            + String.join("; ", missing)
                            + "; set hibernate.hbm2ddl.auto=update, or run on the cluster:\n"
                            + String.join(";\n", statements)
                            + ";");
        }
    }

    private boolean existsAndMatches(SequenceName name, List<MappedAttribute> users) {
        try {
            Long step = cluster.step(name);
            if (step != null) {
                compare(name, step, users);
            }
            return step != null;
        } catch (SQLException e) {
            throw ClusterErrors.of("could not look up sequence " + name, e);
        }
    }

    private static Definition merged(List<MappedAttribute> users) {
        Definition wanted = users.get(0).definition();
        for (MappedAttribute each : users) {
            wanted = wanted.and(each.definition());
        }
        return wanted;
    }

    private long start(Definition wanted, List<MappedAttribute> users) {
        long begin = wanted.startWith();
        for (MappedAttribute each : users) {
            // START applies to every counter, so the rows of one counter must not move it.
            BigInteger used =
                    wanted.options().hasCounters()
                            ? null
                            : rows.extreme(each, wanted.incrementBy() > 0);
            if (used != null) {
                begin = behind(used, begin, wanted.incrementBy(), each.type());
            }
        }
        return begin;
    }

    private void create(SequenceName name, List<MappedAttribute> users) {
        Definition wanted = merged(users);
        try {
            cluster.create(name, start(wanted, users), wanted);
        } catch (SQLException e) {
            throw ClusterErrors.of("could not create sequence " + name, e);
        }
        for (MappedAttribute each : users) {
            warnOfRepeats(each, wanted.options());
        }
    }

    /**
     * Compares a sequence with the annotations and the rows. Only an id is sure to have an index,
     * so other columns are read only while the sequence is unused.
     */
    private void compare(SequenceName name, long step, List<MappedAttribute> users)
            throws SQLException {
        SeriesOptions actual = requireNonNullElse(cluster.options(name), SeriesOptions.NONE);
        Long next = actual.hasCounters() ? null : cluster.next(name, step);
        boolean isUnused =
                actual.hasCounters() ? cluster.hasNoCounter(name) : Objects.equals(next, 1L);
        for (MappedAttribute each : users) {
            compareOptions(each, actual);
            if (each.definition().keepsAccounts()
                    && cluster.accounts().withAccounts(name) == null) {
                throw new SchemaManagementException(
                        "Schema validation: "
                                + each.definition().where()
                                + " has settle or afterCommit, but the sequence ["
                                + name
                                + "] keeps no accounts that this user may read; run ALTER SEQUENCE "
                                + name.readable()
                                + " WITH ACCOUNTS, or grant USAGE on it");
            }
            compareAge(each.definition(), name);
            cluster.advice().compareStep(each.definition(), name, step);
            if (isUnused) {
                warnOfRepeats(each, actual);
            }
            if (next != null && (each.isId() || isUnused)) {
                BigInteger used = rows.extreme(each, step > 0);
                if (used != null && isReached(used, next, step)) {
                    Advice.behind(each.definition(), next, used);
                }
            }
        }
    }

    /** The age changes no number, so a difference fails the start, but never a running draw. */
    private void compareAge(Definition definition, SequenceName name) throws SQLException {
        SummaryAge wanted = definition.summarizeAfter();
        SummaryAge actual = wanted == null ? null : cluster.accounts().summarizeAfter(name);
        if (wanted != null && !wanted.equals(actual)) {
            throw new SchemaManagementException(
                    "Schema validation: the sequence [%s] in the Nextval cluster does not match %s: the annotation has SUMMARIZE AFTER '%s', but the sequence has %s. Change the annotation, or run ALTER SEQUENCE %s %s, which requires release 0.5.0 on all nodes"
                            .formatted(
                                    name,
                                    definition.where(),
                                    wanted,
                                    actual == null
                                            ? "NO SUMMARIZE"
                                            : "SUMMARIZE AFTER '" + actual + "'",
                                    name.readable(),
                                    wanted.clauses()));
        }
    }

    /** Warns of rows whose values do not show how far the sequence must advance. */
    private void warnOfRepeats(MappedAttribute attribute, SeriesOptions options) {
        if (attribute.type() == IdType.STRING || options.hasCounters()) {
            Object example = rows.example(attribute);
            if (example != null) {
                Advice.mayRepeat(attribute.definition(), example, options.hasCounters());
            }
        }
    }

    /** Says why the attribute would get other numbers than its annotation describes, or none. */
    public static List<String> differences(MappedAttribute attribute, SeriesOptions actual) {
        Definition definition = attribute.definition();
        List<String> problems = new ArrayList<>(definition.options().differences(actual));
        boolean hasDate = !definition.date().isEmpty();
        boolean getsText = attribute.type() == IdType.STRING && !actual.format().isEmpty();
        boolean takesBlocks =
                !getsText && !definition.drawsOnDemand() && definition.allocationSize() > 1;
        if (hasDate && !actual.isDated()) {
            problems.add("date is set, but the sequence has no period and no date in its format");
        } else if (!hasDate && actual.isDated() && actual.timeZone().isEmpty()) {
            problems.add("the sequence needs a date and has no time zone, but date is not set");
        } else if (actual.isDated() && takesBlocks) {
            problems.add(
                    "a block of numbers could outlast its period unless date, per or allocationSize = 1 is set");
        }
        return problems;
    }

    private static void compareOptions(MappedAttribute attribute, SeriesOptions actual) {
        Definition definition = attribute.definition();
        List<String> problems = differences(attribute, actual);
        if (!problems.isEmpty()) {
            throw new SchemaManagementException(
                    "Schema validation: the sequence ["
                            + definition.sequence()
                            + "] in the Nextval cluster does not match "
                            + definition.where()
                            + ": "
                            + String.join("; ", problems)
                            + ". Change the annotation or the sequence");
        }
    }

    private static boolean isReached(BigInteger value, long from, long step) {
        return value.subtract(BigInteger.valueOf(from)).signum() * Long.signum(step) >= 0;
    }

    /** The first value from {@code begin} on, by the step, that comes after the used one. */
    private static long behind(BigInteger used, long begin, long step, IdType type) {
        if (!isReached(used, begin, step)) {
            return begin;
        }
        BigInteger from = BigInteger.valueOf(begin);
        BigInteger by = BigInteger.valueOf(step);
        BigInteger next = used.subtract(from).divide(by).add(BigInteger.ONE).multiply(by).add(from);
        boolean fits = next.bitLength() < Long.SIZE && type.holds(next.longValue());
        return fits ? next.longValue() : begin;
    }
}
