package io.nextval.server.cli.backup;

import io.nextval.server.config.StartupException;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.AlteredDefinition;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The statements that have created or altered sequences after a dump, or after the last surviving
 * log entry. A restore or a recovery applies them before it reads the documents. One thread.
 *
 * <p>A new sequence counts as known and unused, so it follows its documents or skips the margin
 * like any other. A known sequence must keep what gives its positions their meaning.
 */
public final class SequenceChanges {
    private final Set<String> schemas = new LinkedHashSet<>();
    private final Map<QualifiedName, List<Change>> bySequence = new LinkedHashMap<>();

    /** By the name that a sequence had before all changes. */
    private final Map<QualifiedName, Rename> renames = new LinkedHashMap<>();

    /** The last name of a sequence, and the file and line that gave it. */
    private record Rename(String where, QualifiedName to, boolean mustExist) {}

    /** A statement, and its file and line. */
    private record Change(String where, Statement statement) {}

    /**
     * Adds a statement. A name without a schema is in {@code public}.
     *
     * @param where its file and line
     * @throws StartupException if it is invalid, or of another kind
     */
    public void add(String where, String sql) {
        Statement statement;
        try {
            statement = Parser.parse(sql);
        } catch (SqlException e) {
            throw refusal(where, e.getMessage());
        }
        if (statement instanceof CreateSchema create) {
            schemas.add(create.name());
        } else if (statement instanceof CreateSequence create) {
            schemas.add(Objects.requireNonNullElse(create.name().schema(), "public"));
            add(create.name(), new Change(where, statement));
        } else if (statement instanceof AlterSequence alter) {
            add(alter.name(), new Change(where, statement));
        } else if (statement instanceof RenameSequence rename) {
            rename(where, rename);
        } else {
            throw refusal(
                    where,
                    "--changes takes only CREATE SCHEMA, CREATE SEQUENCE, and ALTER SEQUENCE with RENAME TO, SET SCHEMA or the options of CREATE SEQUENCE; run this statement afterwards, before you start the applications");
        }
    }

    private void add(QualifiedName name, Change change) {
        bySequence.computeIfAbsent(qualified(name), first -> new ArrayList<>()).add(change);
    }

    private static QualifiedName qualified(QualifiedName name) {
        return new QualifiedName(Objects.requireNonNullElse(name.schema(), "public"), name.name());
    }

    private void rename(String where, RenameSequence rename) {
        QualifiedName from = qualified(rename.name());
        QualifiedName to = qualified(rename.newName());
        if (bySequence.containsKey(to) || formerName(to) != null) {
            throw refusal(
                    where, "this file already has sequence " + to.toSql() + "; correct the name");
        }
        List<Change> earlier = bySequence.remove(from);
        if (earlier != null) {
            bySequence.put(to, earlier);
        }
        QualifiedName former = formerName(from);
        boolean isCreated = earlier != null && earlier.get(0).statement instanceof CreateSequence;
        if (former != null) {
            renames.computeIfPresent(former, (name, old) -> new Rename(where, to, old.mustExist));
        } else if (!isCreated
                && renames.putIfAbsent(from, new Rename(where, to, !rename.ifExists())) != null) {
            throw refusal(
                    where,
                    "this file has already renamed sequence "
                            + from.toSql()
                            + "; use its new name");
        }
        if (isCreated) {
            schemas.add(Objects.requireNonNull(to.schema()));
        }
    }

    private @Nullable QualifiedName formerName(QualifiedName name) {
        return renames.entrySet().stream()
                .filter(each -> each.getValue().to.equals(name))
                .map(Map.Entry::getKey)
                .findAny()
                .orElse(null);
    }

    public boolean hasRenames() {
        return !renames.isEmpty();
    }

    /** The name that a known sequence has after the changes; {@link #sequences} has such names. */
    public QualifiedName newName(QualifiedName name) {
        Rename rename = renames.get(name);
        return rename == null ? name : rename.to;
    }

    /** Refuses a rename of a sequence that the dump lacks, or to a name that it has. */
    public void requireRenamesFit(Set<QualifiedName> dumped) {
        renames.forEach(
                (from, rename) -> {
                    if (rename.mustExist && !dumped.contains(from)) {
                        throw refusal(
                                rename.where,
                                "the dump has no sequence "
                                        + from.toSql()
                                        + "; correct the name, or delete this statement if it is older than the dump");
                    } else if (dumped.contains(from)
                            && dumped.contains(rename.to)
                            && !renames.containsKey(rename.to)) {
                        throw refusal(
                                rename.where,
                                "the dump already has sequence "
                                        + rename.to.toSql()
                                        + "; rename that one first, and leave it out with --exclude if it was dropped");
                    }
                });
    }

    /** Refuses every rename of a known sequence, because a recovery cannot apply one. */
    public void requireNoRename() {
        renames.forEach(
                (from, rename) -> {
                    throw refusal(
                            rename.where,
                            "a recovery cannot rename a sequence. Delete this statement from the file, give the documents or ids under the name "
                                    + from.toSql()
                                    + ", and run the statement before you start the applications");
                });
    }

    /** The schemas that must exist. */
    public Set<String> schemas() {
        return schemas;
    }

    /** The sequences that are created or altered, by names that have their schema. */
    public Set<QualifiedName> sequences() {
        return bySequence.keySet();
    }

    /** The options of each ALTER SEQUENCE of one of the {@link #sequences}, in order. */
    public List<SequenceOptions> alterations(QualifiedName name) {
        return of(name).stream()
                .map(Change::statement)
                .filter(AlterSequence.class::isInstance)
                .map(statement -> ((AlterSequence) statement).options())
                .toList();
    }

    private List<Change> of(QualifiedName name) {
        return Objects.requireNonNull(bySequence.get(name));
    }

    /**
     * Returns the definition of one of the {@link #sequences} after its statements.
     *
     * @param known its definition before; null if there is none
     * @param place where that comes from, such as "the dump"
     * @throws StartupException if a statement cannot be applied
     */
    public SequenceDefinition apply(
            QualifiedName name, @Nullable SequenceDefinition known, String place) {
        SequenceDefinition now = known;
        for (Change change : of(name)) {
            String problem;
            try {
                if (change.statement instanceof CreateSequence create) {
                    if (now != null && !create.ifNotExists()) {
                        throw refusal(
                                change.where,
                                (known == null ? "this file" : place)
                                        + " already has sequence "
                                        + name.toSql()
                                        + "; delete this statement from the file");
                    }
                    now = now == null ? create.options().resolve() : now;
                } else if (now == null) {
                    throw refusal(
                            change.where,
                            place
                                    + " has no sequence "
                                    + name.toSql()
                                    + "; correct the name, or add its CREATE SEQUENCE before this statement");
                } else {
                    now = alter(now, change, known != null);
                }
                problem = problem(now, known);
            } catch (SqlException e) {
                problem = e.getMessage();
            }
            if (problem != null) {
                throw refusal(change.where, problem);
            }
        }
        return Objects.requireNonNull(now);
    }

    private static SequenceDefinition alter(
            SequenceDefinition now, Change change, boolean hasPositions) throws SqlException {
        AlterSequence alter = (AlterSequence) change.statement;
        SequenceDefinition to = AlteredDefinition.of(now, alter.options());
        if (hasPositions && !to.numbering().countsLike(now.numbering())) {
            // After the restore, ALTER is refused too, because the margin counts as a use.
            throw refusal(
                    change.where,
                    "--changes cannot change the SERIES or PER of a sequence, or whether it uses dates. Delete this statement from the file. Then, before you start the applications, drop the sequence, create it with its new definition, and move it forward past the numbers that they have stored; see docs/reference/disasters.md#changes-that-need-other-steps");
        }
        if (hasPositions && alter.options().ordered() == null && now.ordered() && !to.ordered()) {
            // A dump does not show that ORDER was explicit, which kept the sequence strict.
            throw refusal(
                    change.where,
                    "this CACHE would give up the order of the sequence. Add NOORDER if that is what it did; if the sequence stayed strict, delete the CACHE");
        }
        boolean countsAlike =
                to.increment() == now.increment()
                        && to.start() == now.start()
                        && to.cycle() == now.cycle()
                        && to.accounts() == now.accounts();
        if (alter.restart() != null || (hasPositions && !countsAlike)) {
            throw refusal(
                    change.where,
                    "--changes cannot RESTART a sequence, or change its INCREMENT, START, CYCLE or ACCOUNTS. Run this statement afterwards instead. Then, before you start the applications, move the sequence forward: past its ids with nextval reconcile --id-file, or past its documents as docs/operate/move-forward.md describes. If the database has lost rows, add a margin");
        }
        return SequenceOptions.of(to).resolve();
    }

    private static @Nullable String problem(
            SequenceDefinition now, @Nullable SequenceDefinition known) {
        if (now.numbering().lacksSecret()) {
            return "the FORMAT scrambles its numbers, and a new secret could repeat a text. Add the clause SECRET with the value that secret_of returned. If that is lost, see docs/reference/disasters.md#changes-since-the-backup";
        }
        return known != null && known.numbering().numbersLike(now.numbering())
                ? null
                : now.numbering().ambiguity(now.maxValue());
    }

    /** The refusal of the statements about one of the {@link #sequences}. */
    public StartupException refusal(QualifiedName name, String problem) {
        List<Change> all = of(name);
        return refusal(all.get(all.size() - 1).where, problem);
    }

    private static StartupException refusal(String where, String problem) {
        return StartupException.usage(where + ": " + problem + ". Nothing was changed");
    }
}
