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
import java.util.Set;
import java.util.logging.Level;

/**
 * Creates or validates the sequences of a factory, according to the schema generation settings, and
 * has them {@linkplain RowCheck compared with the rows}. Runs after Hibernate's own generation and
 * load script, so that a new sequence starts after the existing rows.
 *
 * <p>What the start cannot do is left to each sequence's first number: after an outage, without a
 * schema action, and for the tables of tenants.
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
            sequences
                    .computeIfAbsent(each.definition().sequence(), unseen -> new ArrayList<>())
                    .add(each);
        }
        boolean manages = cluster.schemaAction() != SchemaAction.NOTHING;
        sequences.forEach(
                (name, users) -> {
                    if (rows.arePerTenant() || !(manages || name.hasTenant())) {
                        checkRowsLater(name, users);
                    }
                });
        sequences.keySet().removeIf(name -> !manages || name.hasTenant());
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

    /**
     * An insert with afterCommit must not wait for the cluster, so its rows are checked now or not
     * at all.
     */
    private void checkRowsLater(SequenceName name, List<MappedAttribute> users) {
        cluster.postpone(
                name,
                rows.arePerTenant(),
                (sequence, session) -> {
                    if (!cluster.servesOnlyFromReserve(sequence)) {
                        checkRows(sequence, users, rows.in(session));
                    }
                });
        if (!rows.arePerTenant()
                && users.stream().anyMatch(each -> each.definition().afterCommit())
                && rows.mayBeReadAtStart()
                && cluster.outage() == null) {
            try {
                new RowCheck(cluster, name, rows).run(users);
            } catch (SQLException e) {
                Advice.unchecked(name, String.valueOf(e.getMessage()));
            }
        }
    }

    /** A check that the cluster refuses is logged. Other errors would fail the draw too. */
    private void checkRows(SequenceName name, List<MappedAttribute> users, ExistingRows read) {
        try {
            new RowCheck(cluster, name, read).run(users);
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).matches("(42|0A|3F|5[345]).*")) {
                throw ClusterErrors.of("could not draw from sequence " + name, e);
            }
            Advice.unchecked(name, String.valueOf(e.getMessage()));
        }
    }

    /** Documents are numbered and settled in the background too, so their checks cannot wait. */
    private boolean postpone(SequenceName name, List<MappedAttribute> users, String outage) {
        if (users.stream().anyMatch(each -> each.definition().isFixed())) {
            return false;
        }
        cluster.postpone(
                name,
                rows.arePerTenant(),
                (sequence, session) ->
                        new SequencePlaces(cluster, rows.in(session)).prepare(Map.of(name, users)));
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
                        checkRows(name, users, rows);
                    } else if (cluster.schemaAction() == SchemaAction.VALIDATE) {
                        missing.add(
                                "missing sequence ["
                                        + name
                                        + "] in the Nextval cluster, used by "
                                        + users.get(0).definition().where());
                        if (!name.schema().isEmpty()) {
                            statements.add("CREATE SCHEMA IF NOT EXISTS " + name.schemaSql());
                        }
                        Definition wanted = merged(users);
                        statements.add(cluster.createSql(name, start(wanted, users), wanted));
                    } else {
                        create(name, users);
                        checkRows(name, users, rows);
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
    }

    /** Compares a sequence with the annotations. */
    private void compare(SequenceName name, long step, List<MappedAttribute> users)
            throws SQLException {
        SeriesOptions actual = requireNonNullElse(cluster.options(name), SeriesOptions.NONE);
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

    /** The first value from {@code begin} on, by the step, that comes after the used one. */
    private static long behind(BigInteger used, long begin, long step, IdType type) {
        if (used.compareTo(BigInteger.valueOf(begin)) * Long.signum(step) < 0) {
            return begin;
        }
        BigInteger from = BigInteger.valueOf(begin);
        BigInteger by = BigInteger.valueOf(step);
        BigInteger next = used.subtract(from).divide(by).add(BigInteger.ONE).multiply(by).add(from);
        boolean fits = next.bitLength() < Long.SIZE && type.holds(next.longValue());
        return fits ? next.longValue() : begin;
    }
}
