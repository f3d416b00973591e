package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.server.cli.ranges.Members.Group;
import io.nextval.server.cli.ranges.Reading.Issuer;
import io.nextval.server.cli.ranges.Reading.Stored;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Takes one {@link Reading}, while applications insert and other runs move. One thread. */
final class Reader {
    private final List<Database> databases;
    private final QualifiedName name;
    private final Group group;
    private final List<String> unread = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    Reader(List<Database> databases, QualifiedName name, Group group) {
        this.databases = databases;
        this.name = name;
        this.group = group;
        unread.addAll(group.unread());
    }

    /** What could not be read, with the causes. */
    List<String> findings() {
        return findings;
    }

    /**
     * Returns null if a sequence was altered meanwhile. The order matters: a position is read after
     * the ids that it must be above, and the cluster's after the ranges, but its mark before them.
     *
     * @throws SQLException only from the cluster
     */
    @Nullable Reading read(@Nullable Cluster cluster) throws SQLException {
        boolean isMarked = cluster != null && cluster.isMarked(name);
        List<Holding> before = holdings(group.members());
        List<Stored> stored =
                stored(before.stream().map(Holding::claim).filter(Objects::nonNull).toList());
        List<Holding> holdings = holdings(before.stream().map(Holding::member).toList());
        if (!haveSameSettings(before, holdings)) {
            return null;
        }
        Issuer issuer = cluster == null ? null : cluster.read(name, isMarked);
        Set<String> holders = databases.stream().map(Database::holder).collect(Collectors.toSet());
        Reading reading = new Reading(name, issuer, holdings, stored, holders, Map.of(), unread);
        return reading.with(holdings, strays(reading));
    }

    /** Returns an earlier reading with the current positions; null if more than those differs. */
    @Nullable Reading refresh(Reading earlier) {
        List<Holding> holdings = holdings(group.members());
        return unread.equals(earlier.unread()) && haveSameSettings(earlier.holdings(), holdings)
                ? earlier.with(holdings, earlier.strays())
                : null;
    }

    private static boolean haveSameSettings(List<Holding> one, List<Holding> other) {
        return settings(one).equals(settings(other));
    }

    private static Map<Member, Holding.Settings> settings(List<Holding> holdings) {
        return holdings.stream().collect(Collectors.toMap(Holding::member, Holding::settings));
    }

    private List<Holding> holdings(List<Member> members) {
        List<Holding> holdings = new ArrayList<>();
        for (Member member : members) {
            Database database = databases.get(member.site().index());
            try {
                holdings.add(database.read(statement -> Queries.holding(statement, member)));
            } catch (SQLException e) {
                failed(
                        member.toString(),
                        member.sequence().mayAlter()
                                ? database.words(e)
                                : "the user does not own it; connect as its owner, or as a member of that role");
            }
        }
        return holdings;
    }

    private List<Stored> stored(List<Span> ranges) {
        List<Stored> stored = new ArrayList<>();
        for (Map.Entry<Site, Set<LocalColumn>> each : group.columns().entrySet()) {
            Site site = each.getKey();
            Database database = databases.get(site.index());
            for (LocalColumn column : each.getValue()) {
                try {
                    if (column.isInteger()) {
                        stored.add(database.read(s -> Queries.stored(s, site, column, ranges)));
                    }
                } catch (SQLException e) {
                    failed(column + " in " + database, database.words(e));
                }
            }
        }
        return stored;
    }

    private Map<Member, Long> strays(Reading reading) {
        Map<Member, Long> strays = new HashMap<>();
        for (Holding holding : reading.holdings()) {
            boolean isCopy = holding.record() != null && !holding.isHolder();
            if (!holding.position().called() || !(isCopy || reading.isLate(holding))) {
                continue;
            }
            Database database = databases.get(holding.member().site().index());
            try {
                database.read(statement -> Queries.firstIssued(statement, holding))
                        .ifPresent(first -> strays.put(holding.member(), first));
            } catch (SQLException e) {
                // Without evidence, all its ids are in doubt.
                strays.put(holding.member(), Queries.leastId(holding));
            }
        }
        return strays;
    }

    private void failed(String what, String why) {
        unread.add(what);
        findings.add("cannot read " + what + ": " + why);
    }
}
