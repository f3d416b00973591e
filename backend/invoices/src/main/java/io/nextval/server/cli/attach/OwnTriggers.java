package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.Guard.Role;
import io.nextval.numbering.sql.catalog.TakeoverRecord;
import io.nextval.server.cli.attach.Dialect.Creation;
import io.nextval.server.cli.attach.Dialect.Trigger;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans the triggers of one description. Each method returns the steps that the table lacks, and
 * adds to the way back. One thread.
 */
final class OwnTriggers {
    /** Follows the mark of a guard with {@link GuardRules#fillsKeys}. */
    private static final String FILLS_KEYS = ", fills keys";

    private static final String VERSION = ", version ";

    private final TargetTable target;
    private final Dialect dialect;
    private final NameAllocator names;
    private final List<Trigger> all;
    private final GuardRules rules;
    private final List<String> wayBack = new ArrayList<>();

    private interface Source {
        Creation create(String name, String mark) throws SQLException;
    }

    /**
     * Reads the table's triggers.
     *
     * @param hasInferredKeys whether a row without a key may have drawn its number already
     */
    OwnTriggers(TargetTable target, NameAllocator names, boolean hasInferredKeys)
            throws SQLException {
        this.target = target;
        this.dialect = target.dialect();
        this.names = names;
        this.all = dialect.triggers(target);
        // A guard for a condition keeps its rules. Release 0.6.0 gave keys to all rows instead.
        List<Trigger> guards = own(Role.GUARD);
        boolean isKept =
                guards.stream().anyMatch(each -> each.source().contains("keeps its sequence"))
                        && guards.stream().noneMatch(each -> each.source().contains(FILLS_KEYS));
        this.rules = new GuardRules(target, target.hasScope() && (hasInferredKeys || !isKept));
    }

    /** Drops the triggers that the table has, and those that it will have after the steps. */
    List<String> wayBack() {
        List<Trigger> existing = all.stream().filter(this::isOwn).toList();
        return Stream.concat(wayBack.stream(), drops(existing).stream()).distinct().toList();
    }

    /** The guards of other descriptions of the table. */
    List<Guard> others() {
        return all.stream()
                .filter(trigger -> !isOwn(trigger))
                .map(trigger -> Guard.in(trigger.source()))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Whether the present guard has the description's condition for its rows. */
    boolean keepScope() {
        return own(Role.GUARD).stream()
                .anyMatch(each -> target.columns().where().equals(Guard.scopeIn(each.source())));
    }

    boolean has(Role role) {
        return !own(role).isEmpty();
    }

    List<Step> guard() throws SQLException {
        return plan(
                Role.GUARD,
                "The guard fills the key of a new row, and protects the key, number, series and date.",
                (name, mark) -> dialect.guard(rules, name, mark));
    }

    /** Plans the triggers that keep an event until it has its number. */
    List<Step> deleteChecks() throws SQLException {
        List<Step> steps =
                new ArrayList<>(
                        plan(
                                Role.DELETE,
                                "The guard refuses to delete an event that has no number.",
                                (name, mark) -> dialect.deleteCheck(rules, name, mark)));
        if (dialect instanceof PostgresDialect postgres) {
            boolean isNew =
                    steps.addAll(
                            plan(
                                    Role.TRUNCATE,
                                    "The guard refuses to truncate the table while an event has no number.",
                                    (name, mark) -> postgres.truncateCheck(rules, name, mark)));
            steps.addAll(postgres.truncateChecksOfPartitions(target, isNew));
        }
        return steps;
    }

    List<Step> notifier(boolean isWanted) throws SQLException {
        if (!(dialect instanceof PostgresDialect postgres)) {
            return List.of();
        }
        Source source = (name, mark) -> postgres.notifier(rules, name, mark);
        return isWanted
                ? plan(
                        Role.NOTIFIER,
                        "This trigger tells nextval number of each row that becomes due.",
                        source)
                : omit(Role.NOTIFIER, "Without --notify, the notifications end.", source);
    }

    List<Step> strictGuard(boolean isWanted) throws SQLException {
        Source source = (name, mark) -> dialect.strictGuard(rules, name, mark);
        return isWanted
                ? plan(
                        Role.STRICT,
                        "The guard refuses every number that the numbering has not stored.",
                        source)
                : omit(
                        Role.STRICT,
                        "The guard accepts the application's own numbers again.",
                        source);
    }

    /**
     * Plans the stand-in for a unique index.
     *
     * @param index null if the table needs none
     */
    List<Step> uniqueCheck(@Nullable IndexDefinition index, boolean isWanted) throws SQLException {
        if (index == null || !(dialect instanceof MySqlDialect mySql)) {
            return drop(own(Role.UNIQUE), "An index keeps the numbers unique.");
        }
        Source source = (name, mark) -> mySql.uniqueCheck(rules, index, name, mark);
        String compared = rules.valueOf("NEW", mySql.uniqueValue(index));
        String read = " FROM " + target.table() + " AS ";
        return isWanted
                ? plan(
                        Role.UNIQUE,
                        "Two documents cannot have the same number.",
                        source,
                        compared,
                        read)
                : omit(Role.UNIQUE, "The strict guard keeps the numbers unique.", source);
    }

    /**
     * Plans to do without a trigger. The way back still drops it, because a run with other options
     * can add it.
     */
    private List<Step> omit(Role role, String purpose, Source source) throws SQLException {
        List<Step> unused = plan(role, purpose, source);
        return drop(own(role), purpose);
    }

    /**
     * Plans the record of the takeover. Its name is fixed, so an earlier way back drops it too.
     *
     * @param record null if the table gets none
     */
    List<Step> takeover(@Nullable TakeoverRecord record) {
        List<Trigger> own = own(Role.TAKEOVER);
        if (record == null || own.stream().anyMatch(each -> isRecordOf(record, each))) {
            wayBack.addAll(drops(own));
            return List.of();
        }
        own.forEach(each -> names.release(each.name()));
        Guard guard = target.newGuard();
        Creation creation =
                dialect.marker(
                        target,
                        names.free(
                                target.catalog().relation(),
                                "_takeover_" + NameAllocator.digest(guard.sequence())),
                        record.mark(guard));
        wayBack.addAll(creation.drop());
        List<String> statements = new ArrayList<>(drops(own));
        statements.addAll(creation.create());
        return List.of(
                new Step.Brief("This trigger records how many rows have old numbers.", statements));
    }

    private boolean isRecordOf(TakeoverRecord record, Trigger trigger) {
        return trigger.works() && trigger.source().contains(record.mark(target.newGuard()) + '\'');
    }

    private List<Trigger> own(Role role) {
        return all.stream().filter(each -> each.role() == role && isOwn(each)).toList();
    }

    /** A description without {@code where} claims all rows, even from another sequence's guard. */
    private boolean isOwn(Trigger trigger) {
        Guard found = Guard.in(trigger.source());
        Guard wanted = target.newGuard();
        return found != null
                && (found.sequence().equals(wanted.sequence())
                        || (!target.hasScope() && found.protects(wanted.number())));
    }

    /**
     * New triggers are created before the old ones are dropped, so the table is never without.
     *
     * @param fragments see {@link TriggerInputs}
     */
    private List<Step> plan(Role role, String purpose, Source source, String... fragments)
            throws SQLException {
        String mark =
                target.newGuard().mark(role)
                        + (role == Role.GUARD && rules.fillsKeys() ? FILLS_KEYS : "")
                        + (role == Role.GUARD ? Guard.scopeMark(target.columns().where()) : "");
        Creation unnamed = source.create("", mark);
        List<Trigger> own = own(role);
        List<Trigger> current =
                current(role, unnamed, new TriggerInputs(rules, List.of(fragments)));
        if (!current.isEmpty()) {
            wayBack.addAll(drops(current));
            return drop(
                    own.stream().filter(each -> !current.contains(each)).toList(),
                    "These triggers are outdated.");
        }
        // The version names the triggers that belong together, whatever their table is called.
        String text = String.join("\n", unnamed.create());
        String anyTable = text.replace(target.alias(), "").replaceAll(" ON .* FOR EACH ROW", "");
        String version = NameAllocator.digest(role == Role.UNIQUE ? text : anyTable);
        String ending = role == Role.NOTIFIER ? "notify" : role.name().toLowerCase(Locale.ROOT);
        Creation creation =
                source.create(
                        names.free(target.catalog().relation(), '_' + ending + '_' + version),
                        mark + VERSION + version);
        wayBack.addAll(creation.drop());
        List<String> statements = new ArrayList<>(creation.create());
        statements.addAll(drops(own));
        if (role == Role.GUARD && dialect instanceof SqliteDialect sqlite) {
            statements.addAll(sqlite.runFirst(target));
        }
        return List.of(new Step.Brief(purpose, statements));
    }

    /**
     * Returns the working triggers that do what the wanted ones would; none if the table lacks one.
     * Their text may be that of any release. Replacing them would need privileges and a lock, and
     * in MySQL it would change the user as whom they run.
     */
    private List<Trigger> current(Role role, Creation wanted, TriggerInputs inputs) {
        if (role == Role.GUARD
                && dialect instanceof SqliteDialect sqlite
                && sqlite.runsTooEarly(all)) {
            return List.of();
        }
        Map<String, List<Trigger>> versions = new TreeMap<>();
        for (Trigger each : own(role)) {
            if (each.works() && each.source().contains(target.newGuard().mark(role) + ',')) {
                String version = each.source().replaceFirst("(?s).*?" + VERSION + "(\\w+).*", "$1");
                versions.computeIfAbsent(version, unused -> new ArrayList<>()).add(each);
            }
        }
        long count =
                wanted.create().stream().filter(sql -> sql.startsWith("CREATE TRIGGER")).count();
        Set<String> needed = inputs.of(String.join("\n", wanted.create()));
        for (List<Trigger> triggers : versions.values()) {
            String sources = String.join("\n", triggers.stream().map(Trigger::source).toList());
            if (triggers.size() == count && inputs.of(sources).equals(needed)) {
                return triggers;
            }
        }
        return List.of();
    }

    private static List<Step> drop(List<Trigger> triggers, String purpose) {
        return triggers.isEmpty() ? List.of() : List.of(new Step.Brief(purpose, drops(triggers)));
    }

    private static List<String> drops(List<Trigger> triggers) {
        return triggers.stream()
                .sorted(Comparator.comparing(Trigger::name))
                .flatMap(trigger -> trigger.drop().stream())
                .toList();
    }
}
