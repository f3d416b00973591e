package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Holding.Position;
import io.nextval.server.cli.ranges.Members.Group;
import io.nextval.server.cli.ranges.Plan.Move;
import io.nextval.server.cli.ranges.Plan.Reason;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** One visit to all sequences of the id files. One thread. */
final class Round implements AutoCloseable {
    private static final int READS_MAX = 5;
    private static final int PASSES_MAX = 5;

    private final List<Database> databases = new ArrayList<>();
    private final Consumer<String> changed;
    private final Consumer<String> damaged;
    private final Set<String> findings = new LinkedHashSet<>();
    private final Set<String> damage = new HashSet<>();
    private final List<Result> results = new ArrayList<>();
    private final Set<Member> failed = new HashSet<>();
    private final Map<Member, RangeRecord> spares;
    private final Mode mode;
    private final @Nullable Duration delayMax;
    private final Members members;
    private @Nullable Cluster cluster;
    private int moves;
    private boolean hasExhausted;

    enum Mode {
        INSPECT,
        APPLY,
        WATCH
    }

    /** The last reading of a sequence, and what remains to be done. */
    record Result(Reading reading, Plan plan) {}

    /**
     * Reads the catalogs of the databases.
     *
     * @param spares the ranges of moves that were rolled back, for the next attempt
     * @param cluster null if it does not answer
     * @param changed told of each change at once, and {@code damaged} of ids that may be in two
     *     databases, before their repair
     */
    Round(
            Mode mode,
            @Nullable Duration delayMax,
            Map<Member, RangeRecord> spares,
            List<IdSection> sections,
            @Nullable Connection cluster,
            Consumer<String> changed,
            Consumer<String> damaged) {
        sections.forEach(section -> databases.add(new Database(databases.size(), section)));
        this.cluster = cluster == null ? null : new Cluster(cluster);
        this.mode = mode;
        this.spares = spares;
        this.delayMax = delayMax;
        this.changed = changed;
        this.damaged = damaged;
        try {
            this.members = new Members(databases);
        } catch (RuntimeException e) {
            databases.forEach(Database::close);
            throw e;
        }
        findings.addAll(members.findings());
        if (this.cluster != null && !new ClusterCheck(this.cluster, members, findings).passes()) {
            this.cluster = null;
        }
        members.renamed().forEach(this::checkName);
    }

    /** A table that was rebuilt under another name has brought its own sequence of the cluster. */
    private void checkName(QualifiedName own, QualifiedName issuer) {
        try {
            if (cluster != null && cluster.mark(own) != null) {
                findings.add(
                        "%1$s gets its ranges from %2$s, so a program that draws from %1$s on the cluster repeats its ids; name its columns below sequence = %1$s in the id file, or drop that sequence of the cluster"
                                .formatted(own, issuer));
            }
        } catch (SQLException e) {
            clusterFailed(own, e);
        }
    }

    /**
     * Visits all sequences. It reads them together, and then each one that requires something.
     *
     * @param requests how many ids each database must have left
     * @param earlier the readings whose stored ids need not be read again
     */
    void visitAll(Map<QualifiedName, Long> requests, Map<QualifiedName, Reading> earlier) {
        Set<QualifiedName> open = new LinkedHashSet<>(members.groups().keySet());
        List<Reader> known =
                open.stream()
                        .filter(earlier::containsKey)
                        .map(name -> new Reader(databases, name, group(name), null))
                        .toList();
        Reader.readPositions(known);
        for (Reader reader : known) {
            if (requiresNothing(
                    reader,
                    reader.refreshed(Objects.requireNonNull(earlier.get(reader.name()))),
                    0)) {
                open.remove(reader.name());
            }
        }
        List<Reader> readers =
                open.stream()
                        .filter(name -> !group(name).members().isEmpty())
                        .map(name -> reader(name, group(name)))
                        .toList();
        Reader.readAll(readers);
        for (Reader reader : readers) {
            if (requiresNothing(
                    reader, reading(reader), requests.getOrDefault(reader.name(), 0L))) {
                open.remove(reader.name());
            }
        }
        open.forEach(name -> visit(name, requests.getOrDefault(name, 0L)));
        List<QualifiedName> order = List.copyOf(members.groups().keySet());
        results.sort(Comparator.comparing(result -> order.indexOf(result.reading().name())));
    }

    private boolean requiresNothing(Reader reader, @Nullable Reading reading, long requested) {
        if (reading == null || !reader.findings().isEmpty()) {
            return false;
        }
        Plan plan = Planner.plan(reading, requested, mode == Mode.WATCH);
        return plan.changesNothing()
                && plan.findings().isEmpty()
                && plan.damage().isEmpty()
                && results.add(new Result(reading, plan));
    }

    /**
     * Reads a sequence, and if asked to, changes it until a new reading shows nothing more to do.
     *
     * @param requested how many ids each database must have left; 0 for no request
     */
    private void visit(QualifiedName name, long requested) {
        if (group(name).members().isEmpty()) {
            checkExists(name);
            return;
        } else if (wouldDuplicate(name)) {
            return;
        }
        Set<Member> moved = new HashSet<>();
        for (int pass = 0; ; pass++) {
            Reading reading = read(name, moved);
            if (reading == null) {
                findings.add(name + " was altered during each reading; run the command again");
                return;
            }
            Plan plan = Planner.plan(reading, moved.isEmpty() ? requested : 0, mode == Mode.WATCH);
            plan.damage().forEach(this::reportDamage);
            for (Holding holding : reading.holdings()) {
                if (holding.isExhausted()) {
                    hasExhausted = true;
                    findings.add(
                            holding
                                    + " has reached the end of its range, so inserts may have failed; use --reserve before a bulk load");
                }
            }
            if (!mayCreate(reading, plan)
                    || mode == Mode.INSPECT
                    || plan.changesNothing()
                    || pass == PASSES_MAX
                    || !apply(reading, plan, moved)) {
                findings.addAll(plan.findings());
                if (pass == PASSES_MAX && !plan.changesNothing()) {
                    findings.add(name + " still needs a change; run the command again");
                }
                results.add(new Result(reading, plan));
                return;
            }
        }
    }

    /** Returns false if the plan needs a new sequence, which the cluster's user cannot create. */
    private boolean mayCreate(Reading reading, Plan plan) {
        Reading.Issuer known = reading.cluster();
        if (cluster == null
                || plan.floor() == null
                || known == null
                || known.definition() != null) {
            return true;
        }
        try {
            String grants = cluster.grantsToCreate(reading.name());
            if (grants == null) {
                return true;
            }
            findings.add(
                    "the cluster's user cannot create %s; as a superuser of the cluster, run %s"
                            .formatted(reading.name(), grants));
        } catch (SQLException e) {
            clusterFailed(reading.name(), e);
        }
        return false;
    }

    /** An import and the drivers put a sequence into public, whichever schema it comes from. */
    private boolean wouldDuplicate(QualifiedName name) {
        QualifiedName other = new QualifiedName("public", name.name());
        try {
            if (cluster == null
                    || members.groups().containsKey(other)
                    || group(name).members().stream()
                            .anyMatch(each -> RangeRecord.of(each.sequence().comment()) != null)
                    || cluster.has(name)
                    || !cluster.has(other)
                    || cluster.mark(other) != null) {
                return false;
            }
            findings.add(
                    "the cluster has %1$s, but not %2$s, so a program that draws from it could repeat the ids of the ranges; name the columns below sequence = %1$s in the id file, or create %2$s on the cluster if the two are unrelated"
                            .formatted(other, name));
        } catch (SQLException e) {
            clusterFailed(name, e);
        }
        return true;
    }

    /** The file may name a sequence that programs draw from, and that no database has. */
    private void checkExists(QualifiedName name) {
        try {
            if (cluster != null
                    && group(name).unread().isEmpty()
                    && cluster.read(name, null).definition() == null) {
                findings.add(
                        "neither a database nor the cluster has the sequence %s; correct the id file"
                                .formatted(name));
            }
        } catch (SQLException e) {
            clusterFailed(name, e);
        }
    }

    /** Whether a range that was in order at its last reading is now half used. Takes one query. */
    boolean isMoveDue() {
        for (Database database : databases) {
            List<Holding> watched =
                    results.stream()
                            .flatMap(result -> result.reading().holdings().stream())
                            .filter(
                                    each ->
                                            databases
                                                    .get(each.member().site().index())
                                                    .equals(database))
                            .filter(
                                    each ->
                                            each.isConfined()
                                                    && each.left()
                                                            > each.settings().bounds().size() / 2)
                            .toList();
            try {
                if (database.keepsConnection()
                        && !watched.isEmpty()
                        && database.use(statement -> Queries.hasPassedHalf(statement, watched))) {
                    return true;
                }
            } catch (SQLException e) {
                // A migration or an outage; the next round finds out which.
            }
        }
        return false;
    }

    private Group group(QualifiedName name) {
        return Objects.requireNonNull(members.groups().get(name));
    }

    private @Nullable Reading read(QualifiedName name, Set<Member> moved) {
        Group group = group(name);
        if (moved.stream().anyMatch(member -> !member.reserved().isEmpty())) {
            // A takeover has changed the columns, and may have created a sequence.
            group = new Members(databases).groups().getOrDefault(name, group);
        }
        for (int i = 0; i < READS_MAX; i++) {
            Reader reader = reader(name, group);
            Reader.readAll(List.of(reader));
            Reading reading = reading(reader);
            // The move of another run can fail a query once.
            if (reading != null && (i > 0 || reader.findings().isEmpty())) {
                findings.addAll(reader.findings());
                return reader.withStrays(reading);
            }
        }
        return null;
    }

    private Reader reader(QualifiedName name, Group group) {
        try {
            return new Reader(databases, name, group, cluster == null ? null : cluster.mark(name));
        } catch (SQLException e) {
            clusterFailed(name, e);
            return new Reader(databases, name, group, null);
        }
    }

    private @Nullable Reading reading(Reader reader) {
        try {
            return reader.reading(
                    cluster == null ? null : cluster.read(reader.name(), reader.mark()));
        } catch (SQLException e) {
            clusterFailed(reader.name(), e);
            return reader.reading(null);
        }
    }

    /** Returns whether any step was taken or has turned out to be outdated. */
    private boolean apply(Reading reading, Plan plan, Set<Member> moved) {
        boolean hasActed = false;
        if (!plan.announced().isEmpty()) {
            // The cluster's mark must wait for all of them, and their comments are now different.
            return plan.announced().stream()
                    .allMatch(holding -> attempt(holding, Changes::announce));
        }
        Long floor = plan.floor();
        if (floor != null && !prepare(reading, floor)) {
            floor = null;
        }
        for (Move move : plan.moves()) {
            if (floor != null) {
                long above = floor;
                hasActed |=
                        attempt(move.holding(), each -> move(reading, move, above, each, moved));
            }
        }
        for (Holding holding : plan.stripped()) {
            if (!moved.contains(holding.member())) {
                hasActed |= attempt(holding, this::confine);
            }
        }
        return hasActed || (floor != null && plan.moves().isEmpty());
    }

    private boolean prepare(Reading reading, long floor) {
        QualifiedName name = reading.name();
        Cluster issuer = cluster;
        try {
            if (issuer != null) {
                long increment = group(name).members().get(0).sequence().increment();
                issuer.prepare(name, Math.max(1, increment), floor, reading.mark());
                return true;
            }
        } catch (SQLException e) {
            clusterFailed(name, e);
        }
        return false;
    }

    private interface Step {
        void take(Changes changes) throws SQLException;
    }

    /** Returns false after a failure, and then leaves the sequence alone for this round. */
    private boolean attempt(Holding holding, Step step) {
        Database database = databases.get(holding.member().site().index());
        try {
            if (!failed.contains(holding.member())) {
                step.take(new Changes(database, holding, delayMax));
                return true;
            }
        } catch (SQLException e) {
            failed.add(holding.member());
            findings.add("cannot change " + holding + ": " + database.words(e));
        }
        return false;
    }

    private void confine(Changes changes) throws SQLException {
        changes.awaitLockers();
        if (changes.confine() != null) {
            changed.accept(changes.holding() + " has the bounds of its range again.");
        }
    }

    private void move(Reading reading, Move move, long floor, Changes changes, Set<Member> moved)
            throws SQLException {
        Holding holding = move.holding();
        Span old = holding.claim();
        boolean isRoutine =
                move.reason() == Reason.HALF_USED
                        && old != null
                        && holding.isConfined()
                        && holding.left() > old.size() / 4;
        // A dump has the bounds before the position, whose setval fails after a move between them.
        for (String program :
                isRoutine
                        ? List.of("pg_dump", "pg_restore")
                        : holding.isHolder() ? List.<String>of() : List.of("pg_restore")) {
            if (changes.isRunning(program)) {
                throw new SQLException(
                        program
                                + " is running, and a move would spoil its result; run the command again when it has ended");
            }
        }
        changes.awaitLockers();
        RangeRecord record = range(reading, move, floor);
        Span range = new Span(record.first(), record.last());
        Position last;
        try {
            last = changes.move(record);
        } catch (SQLException e) {
            if (Changes.wasRolledBack(e)) {
                spares.put(holding.member(), record);
            }
            throw e;
        }
        if (last != null || !holding.member().reserved().isEmpty()) {
            moved.add(holding.member());
        }
        if (last != null) {
            moves++;
            String crossed = move.damageUpTo(last, Math.min(floor, range.first() - 1));
            if (crossed != null) {
                reportDamage(crossed);
            }
            // The transactions that were open at the reading have now ended.
            Long first =
                    Strays.isSuspect(reading, holding)
                            ? new Strays(databases, group(reading.name()), holding).first()
                            : null;
            if (first != null) {
                reportDamage(
                        Damage.outside(
                                holding, new Span(first, holding.reach(holding.position()))));
            } else if (Strays.isSuspect(reading, holding)) {
                changed.accept(
                        "%s had reached %s without a range of its own. Its rows show no traffic; if it has had some, compare them."
                                .formatted(holding, holding.position().value()));
            }
            changed.accept(
                    "%s has got the range %s, because %s."
                            .formatted(holding, range, move.reason()));
        }
    }

    /** Draws a range, unless a failed move has left one that is still above all databases. */
    private RangeRecord range(Reading reading, Move move, long floor) throws SQLException {
        Cluster issuer = cluster;
        if (issuer == null) {
            throw new SQLException("the cluster does not answer");
        }
        QualifiedName name = reading.name();
        Member member = move.holding().member();
        RangeRecord spare = spares.remove(member);
        try {
            Span range =
                    spare != null
                                    && spare.cluster().equals(issuer.id())
                                    && spare.sequence().equals(name)
                                    && spare.first() > reading.top()
                                    && reading.cluster() != null
                                    && reading.cluster().isPast(spare)
                            ? new Span(spare.first(), spare.last())
                            : issuer.draw(name, move.size(), floor);
            return new RangeRecord(
                    range.first(),
                    range.last(),
                    name,
                    issuer.id(),
                    member.site().holder(),
                    member.site().oid(),
                    move.holding().now());
        } catch (SQLException e) {
            clusterFailed(name, e);
            throw new SQLException("the cluster has issued no range", e);
        }
    }

    /** An outage ends the use of the cluster in this round, because each call would wait for it. */
    private void clusterFailed(QualifiedName name, SQLException e) {
        findings.add(Cluster.failure(name, e));
        if (Cluster.isOutage(e)) {
            cluster = null;
        }
    }

    private void reportDamage(String text) {
        if (damage.add(text)) {
            damaged.accept(text);
        }
    }

    Members members() {
        return members;
    }

    List<Database> databases() {
        return databases;
    }

    List<Result> results() {
        return results;
    }

    Set<String> findings() {
        return findings;
    }

    boolean hasCluster() {
        return cluster != null;
    }

    /** Whether it has found a sequence at the end of its range. */
    boolean hasExhausted() {
        return hasExhausted;
    }

    boolean hasDamage() {
        return !damage.isEmpty();
    }

    int moves() {
        return moves;
    }

    @Override
    public void close() {
        databases.forEach(Database::close);
    }
}
