package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.server.cli.ranges.Members.Group;
import io.nextval.server.cli.ranges.Reading.Issuer;
import io.nextval.server.cli.ranges.Reading.Stored;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Takes one {@link Reading}, while applications insert and other runs move. The order matters: a
 * position is read after the ids that it must be above, and the cluster's after the ranges, but its
 * mark before them. One thread.
 */
final class Reader {
    private final List<Database> databases;
    private final QualifiedName name;
    private final Group group;
    private final @Nullable RangeMark mark;
    private final List<Holding> before = new ArrayList<>();
    private final List<Stored> stored = new ArrayList<>();
    private final List<Holding> holdings = new ArrayList<>();
    private final List<String> unread = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    /**
     * @param mark what the cluster has just said of its sequence
     */
    Reader(List<Database> databases, QualifiedName name, Group group, @Nullable RangeMark mark) {
        this.databases = databases;
        this.name = name;
        this.group = group;
        this.mark = mark;
        unread.addAll(group.unread());
    }

    QualifiedName name() {
        return name;
    }

    /** What could not be read, with the causes. */
    List<String> findings() {
        return findings;
    }

    /** Reads the sequences and their ids, for {@link #reading}. */
    static void readAll(List<Reader> readers) {
        run(readers, (reader, batch) -> reader.add(batch, reader.group.members(), reader.before));
        run(readers, Reader::addColumns);
        run(
                readers,
                (reader, batch) ->
                        reader.add(
                                batch,
                                reader.before.stream().map(Holding::member).toList(),
                                reader.holdings));
    }

    /** Reads only the sequences, for {@link #refreshed}. */
    static void readPositions(List<Reader> readers) {
        run(readers, (reader, batch) -> reader.add(batch, reader.group.members(), reader.holdings));
    }

    private static void run(List<Reader> readers, BiConsumer<Reader, Batch> step) {
        Batch batch = new Batch();
        readers.forEach(reader -> step.accept(reader, batch));
        batch.run();
    }

    @Nullable RangeMark mark() {
        return mark;
    }

    /**
     * Returns null if a sequence was altered meanwhile.
     *
     * @param issuer what the cluster has said after the databases; null if it does not answer
     */
    @Nullable Reading reading(@Nullable Issuer issuer) {
        if (!haveSameSettings(before, holdings)) {
            return null;
        }
        Set<String> holders = databases.stream().map(Database::holder).collect(Collectors.toSet());
        return new Reading(name, issuer, holdings, stored, holders, Map.of(), unread);
    }

    /** Returns an earlier reading with the current positions; null if more than those differs. */
    @Nullable Reading refreshed(Reading earlier) {
        return unread.equals(earlier.unread()) && haveSameSettings(earlier.holdings(), holdings)
                ? earlier.with(holdings, earlier.strays())
                : null;
    }

    /** Adds the ids that copied and late sequences have issued, which can take long. */
    Reading withStrays(Reading reading) {
        Map<Member, Long> strays = new HashMap<>();
        for (Holding holding : reading.holdings()) {
            if (Strays.isSuspect(reading, holding)) {
                Long first = new Strays(databases, group, holding).first();
                if (first != null) {
                    strays.put(holding.member(), first);
                }
            }
        }
        return reading.with(reading.holdings(), strays);
    }

    private static boolean haveSameSettings(List<Holding> one, List<Holding> other) {
        return settings(one).equals(settings(other));
    }

    private static Map<Member, Holding.Settings> settings(List<Holding> holdings) {
        return holdings.stream().collect(Collectors.toMap(Holding::member, Holding::settings));
    }

    private void add(Batch batch, List<Member> members, List<Holding> results) {
        for (Member member : members) {
            Database database = databases.get(member.site().index());
            batch.add(
                    database,
                    Queries.holding(member),
                    results::add,
                    e ->
                            failed(
                                    member.toString(),
                                    member.sequence().mayAlter()
                                            ? database.words(e)
                                            : "the user does not own it; connect as its owner, or as a member of that role"));
        }
    }

    private void addColumns(Batch batch) {
        List<Span> ranges = before.stream().map(Holding::claim).filter(Objects::nonNull).toList();
        for (Map.Entry<Site, Set<LocalColumn>> each : group.columns().entrySet()) {
            Database database = databases.get(each.getKey().index());
            for (LocalColumn column : each.getValue()) {
                if (column.isInteger()) {
                    batch.add(
                            database,
                            Queries.stored(each.getKey(), column, ranges),
                            stored::add,
                            e -> failed(column + " in " + database, database.words(e) + remedy(e)));
                }
            }
        }
    }

    private static String remedy(SQLException e) {
        return switch (String.valueOf(e.getSQLState())) {
            case "57014" -> "; create an index that begins with this column";
            case "42501" ->
                    ". Under row-level security, that is a member of the owner's role with BYPASSRLS, or with a policy USING (true)";
            default -> "";
        };
    }

    private void failed(String what, String why) {
        unread.add(what);
        findings.add("cannot read " + what + ": " + why);
    }
}
