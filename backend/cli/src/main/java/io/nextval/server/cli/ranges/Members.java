package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.LocalSequence;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ids.ResolvedFile.Served;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.sql.model.QualifiedName;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BinaryOperator;

/** The sequences of all databases, by the cluster's sequence that serves them. One thread. */
final class Members {
    private final Map<Database, Catalog> catalogs = new LinkedHashMap<>();
    private final Map<QualifiedName, Group> groups = new LinkedHashMap<>();

    /** The cluster's sequence for each name that a served sequence has in a database. */
    private final Map<QualifiedName, QualifiedName> names = new HashMap<>();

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
        chooseNames();
        catalogs.values().forEach(this::addMembers);
        catalogs.values().forEach(this::checkOthers);
        groups.values().forEach(group -> down.forEach(each -> group.unread().add(each.toString())));
        if (groups.isEmpty() && down.isEmpty()) {
            findings.add(
                    "the id file selects no sequence; correct it, or migrate the databases first");
        }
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

    /**
     * Sequences of one name share their ids, also after a rename, and whichever database knows of
     * it. The id file's name for them comes first, and then the one that has given them ids.
     */
    private void chooseNames() {
        BinaryOperator<QualifiedName> first =
                BinaryOperator.minBy(Comparator.comparing(QualifiedName::toSql));
        Map<QualifiedName, QualifiedName> sources = new HashMap<>();
        Map<QualifiedName, QualifiedName> named = new HashMap<>();
        for (Catalog catalog : catalogs.values()) {
            for (Served served : catalog.served()) {
                QualifiedName own = served.sequence().name();
                QualifiedName source = catalog.source(served);
                names.put(own, own);
                if (catalog.isNamed(served)) {
                    named.merge(own, served.clusterName(), first);
                } else if (source != null) {
                    sources.merge(own, source, first);
                }
            }
        }
        names.putAll(sources);
        names.putAll(named);
    }

    private void addMembers(Catalog catalog) {
        Site site = catalog.identity().site();
        for (Served served : catalog.served()) {
            Member member = catalog.member(served);
            QualifiedName name =
                    catalog.isNamed(served)
                            ? served.clusterName()
                            : names.getOrDefault(served.sequence().name(), served.clusterName());
            if (!member.reserved().isEmpty() && !name.equals(catalog.source(served))) {
                // The reserves of the other databases would go on drawing beside the ranges.
                leaveOut(
                        name,
                        member.toString(),
                        "has a column that draws from %s, and not from %s; use that name in the id file"
                                .formatted(catalog.source(served), name));
            } else {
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

    private void checkOthers(Catalog catalog) {
        for (LocalSequence other : catalog.file().others()) {
            RangeRecord record = RangeRecord.of(other.comment());
            QualifiedName elsewhere = names.get(other.name());
            String shown = other.name() + " in " + catalog.identity().site().shown();
            if (record != null) {
                leaveOut(
                        record.sequence(),
                        shown,
                        "has a range that will end, but the id file does not select it; add it, or see docs/develop/ranges.md#go-back");
            } else if (elsewhere != null) {
                leaveOut(
                        elsewhere,
                        shown,
                        "is not in the id file, unlike the sequence of that name in another database; select it in all databases or in none");
            } else if (!"id_reserve".equals(other.name().schema())) {
                unserved.add(other.name().toSql());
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
