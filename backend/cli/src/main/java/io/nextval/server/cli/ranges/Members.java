package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.LocalSequence;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ids.ResolvedFile.Served;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.sql.model.QualifiedName;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;

/** The sequences of all databases, by the cluster's sequence that serves them. One thread. */
final class Members {
    private final Map<Database, Catalog> catalogs = new LinkedHashMap<>();
    private final Map<QualifiedName, Group> groups = new LinkedHashMap<>();

    private final Map<QualifiedName, QualifiedName> renamed = new LinkedHashMap<>();
    private final List<String> findings = new ArrayList<>();
    private final List<Database> down = new ArrayList<>();
    private final Set<String> unserved = new TreeSet<>();

    /**
     * What shares the ids of one sequence of the cluster.
     *
     * @param unread what may also hold a range or ids of it
     */
    record Group(List<Member> members, Map<Site, Set<LocalColumn>> columns, List<String> unread) {}

    Members(List<Database> databases) {
        for (Database database : databases) {
            try {
                Catalog catalog = database.read(statement -> Catalog.read(database, statement));
                requireListedOnce(database, catalog);
                catalogs.put(database, catalog);
            } catch (SQLException e) {
                down.add(database);
                findings.add("cannot read " + database + ": " + database.words(e));
            }
        }
        Names names = new Names(catalogs.values());
        catalogs.values().forEach(catalog -> addMembers(catalog, names));
        catalogs.forEach((database, catalog) -> checkOthers(database.section(), catalog, names));
        groups.values().forEach(group -> down.forEach(each -> group.unread().add(each.toString())));
        if (groups.isEmpty() && down.isEmpty()) {
            findings.add(
                    "the id file selects no sequence; correct it, or migrate the databases first");
        }
        checkExclusions();
    }

    /** Two addresses lead to one database if an advisory lock through one excludes the other. */
    private void requireListedOnce(Database database, Catalog catalog) throws SQLException {
        for (Map.Entry<Database, Catalog> earlier : catalogs.entrySet()) {
            if (!earlier.getValue().identity().server().equals(catalog.identity().server())) {
                continue;
            }
            String query =
                    "SELECT pg_try_advisory_xact_lock(%s)"
                            .formatted(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE));
            Database.Work<Boolean> lock = s -> Database.one(s, query, row -> row.getBoolean(1));
            if (earlier.getKey().read(statement -> lock.run(statement) && !database.read(lock))) {
                throw database.section()
                        .line()
                        .refusal(
                                "%s is the same database as %s; list each database once"
                                        .formatted(database, earlier.getKey()));
            }
        }
    }

    private void addMembers(Catalog catalog, Names names) {
        Site site = catalog.identity().site();
        for (Served served : catalog.served()) {
            Member member = catalog.member(served);
            QualifiedName name = Objects.requireNonNull(names.of(served.sequence()));
            if (catalog.isNamed(served) && !name.equals(served.clusterName())) {
                leaveOut(
                        name,
                        member.toString(),
                        "is listed under %s, but its name or a column is also listed under %s; use one name for all databases"
                                .formatted(served.clusterName(), name));
            } else if (!member.reserved().isEmpty() && !name.equals(catalog.source(served))) {
                // The reserves of the other databases would go on drawing beside the ranges.
                leaveOut(
                        name,
                        member.toString(),
                        "has a column that draws from %s, and not from %s; use that name in the id file"
                                .formatted(catalog.source(served), name));
            } else {
                if (!catalog.isNamed(served) && !name.equals(served.sequence().name())) {
                    renamed.put(served.sequence().name(), name);
                }
                group(name).members().add(member);
                columns(name, site).addAll(served.columns());
            }
        }
        catalog.file().problems().forEach(problem -> findings.add(problem.getMessage()));
        catalog.file()
                .named()
                .forEach(
                        (name, columns) -> {
                            columns(name, site).addAll(columns);
                            if (!catalog.file().problems().isEmpty()) {
                                group(name).unread().add("the columns in " + site.shown());
                            }
                        });
    }

    private void checkOthers(IdSection section, Catalog catalog, Names names) {
        for (LocalSequence other : catalog.file().others()) {
            RangeRecord record = RangeRecord.of(other.comment());
            QualifiedName elsewhere = names.of(other);
            String shown = other.name() + " in " + catalog.identity().site().shown();
            boolean isOfReserve = "id_reserve".equals(other.name().schema());
            if (record != null) {
                leaveOut(
                        record.sequence(),
                        shown,
                        "has a range that will end, but the id file does not select it; add it, or see docs/develop/ranges.md#go-back");
            } else if (elsewhere != null) {
                leaveOut(
                        elsewhere,
                        shown,
                        "is not in the id file, unlike the sequence of that name or column in another database; select it in all databases or in none");
            } else if (!isOfReserve && section.lacksColumnsOf(other)) {
                findings.add(
                        "%s has no range, because no column owns it, so its ids can repeat those of another database; give it OWNED BY, name its columns below sequence = %s in the id file, or exclude it there"
                                .formatted(shown, other.name()));
            } else if (!isOfReserve) {
                unserved.add(other.name().toSql());
            }
        }
    }

    /** After a typing error or a rename, a pattern would take numbers that must not jump. */
    private void checkExclusions() {
        Map<String, Boolean> matches = new TreeMap<>();
        catalogs.forEach(
                (database, catalog) ->
                        database.section()
                                .exclusions(catalog.file())
                                .forEach(
                                        (name, found) ->
                                                matches.merge(name, found, Boolean::logicalOr)));
        matches.values().removeIf(found -> found);
        if (matches.isEmpty() || !down.isEmpty()) {
            return;
        }
        for (QualifiedName name : List.copyOf(groups.keySet())) {
            List<Member> members = group(name).members();
            if (!members.isEmpty()
                    && members.stream()
                            .allMatch(each -> RangeRecord.of(each.sequence().comment()) == null)) {
                groups.remove(name);
                findings.add(
                        "%s gets no first range while the id file excludes %s, which matches no sequence; correct or remove that exclusion"
                                .formatted(name, String.join(", ", matches.keySet())));
            }
        }
    }

    private void leaveOut(QualifiedName name, String sequence, String why) {
        group(name).unread().add(sequence);
        findings.add(sequence + ' ' + why);
    }

    private Set<LocalColumn> columns(QualifiedName name, Site site) {
        return group(name).columns().computeIfAbsent(site, key -> new LinkedHashSet<>());
    }

    private Group group(QualifiedName name) {
        return groups.computeIfAbsent(
                name,
                key -> new Group(new ArrayList<>(), new LinkedHashMap<>(), new ArrayList<>()));
    }

    Map<QualifiedName, Group> groups() {
        return groups;
    }

    /** The cluster's sequence for each name that differs from it without a line of the id file. */
    Map<QualifiedName, QualifiedName> renamed() {
        return renamed;
    }

    List<String> findings() {
        return findings;
    }

    List<Database> down() {
        return down;
    }

    /** The names of the sequences that the id file leaves alone. */
    Set<String> unserved() {
        return unserved;
    }
}
