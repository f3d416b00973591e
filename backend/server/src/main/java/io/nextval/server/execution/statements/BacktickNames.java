package io.nextval.server.execution.statements;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.NameLookup;
import io.nextval.server.execution.context.Schemas;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.state.value.SequenceName;
import io.nextval.sql.Reading;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.DropSequence;
import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.ForwardSetval;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.sql.statement.Show;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds out which sequence a name in backticks means. In MariaDB {@code `ORDERS`} and {@code
 * ORDERS} are one name, so it is the one in lower case; but a sequence that has exactly the written
 * name is meant if it is the only one of the two. If there are both it is an error: the same text
 * would draw from another sequence once the second was made. Thread-safe.
 */
final class BacktickNames {

    private final ClusterView view;
    private final GroupReads reads;
    private final Executor parsers;

    /**
     * @param parsers continues the statement after the lookup
     */
    BacktickNames(ClusterView view, Executor parsers) {
        this.view = view;
        this.reads = new GroupReads(view);
        this.parsers = parsers;
    }

    /** Continues with the resolved statement, immediately if no name is ambiguous. */
    Outcome meant(Reading reading, String schema, Function<Statement, Outcome> next) {
        Statement folded = reading.folded();
        if (folded == null) {
            return next.apply(reading.statement());
        }
        List<Choice> choices = new ArrayList<>();
        List<QualifiedName> written = names(reading.statement());
        List<QualifiedName> lower = names(folded);
        for (int i = 0; i < written.size(); i++) {
            if (!written.get(i).equals(lower.get(i))) {
                CompletableFuture<Boolean> exact = exists(written.get(i), schema);
                CompletableFuture<Boolean> other = exists(lower.get(i), schema);
                if (exact == null || other == null) {
                    return new Outcome.Answered(new Redirect(RedirectReason.NOT_READY, 0, ""));
                }
                choices.add(new Choice(written.get(i), lower.get(i), exact, other));
            }
        }
        if (choices.isEmpty()) {
            return next.apply(reading.statement());
        }
        CompletableFuture<?>[] all =
                choices.stream()
                        .flatMap(choice -> Stream.of(choice.isWritten(), choice.isLower()))
                        .toArray(CompletableFuture[]::new);
        return new Outcome.Later(
                CompletableFuture.allOf(all)
                        .thenApplyAsync(done -> chosen(reading, folded, choices, next), parsers));
    }

    private record Choice(
            QualifiedName written,
            QualifiedName lower,
            CompletableFuture<Boolean> isWritten,
            CompletableFuture<Boolean> isLower) {}

    private static Outcome chosen(
            Reading reading,
            Statement folded,
            List<Choice> choices,
            Function<Statement, Outcome> next) {
        boolean exact = false;
        for (Choice choice : choices) {
            exact |= choice.isWritten().join();
            if (choice.isWritten().join() && choice.isLower().join()) {
                String names = choice.written().toSql() + " and " + choice.lower().toSql();
                return new Outcome.Answered(
                        FailureFrames.of(
                                new SqlException(
                                        SqlState.AMBIGUOUS_ALIAS,
                                        "a name in backticks is ambiguous: there are " + names,
                                        "",
                                        "write the exact name without backticks",
                                        0)));
            }
        }
        return next.apply(exact ? reading.statement() : folded);
    }

    /** Asks whether a sequence exists; null if the group that could tell is not known yet. */
    private @Nullable CompletableFuture<Boolean> exists(QualifiedName name, String schema) {
        SequenceName sequence = new SequenceName(Schemas.nameOf(name, schema), name.name());
        return view.slots().isEmpty()
                ? null
                : reads.named(sequence, NameLookup.INFO).thenApply(Optional::isPresent);
    }

    /** The sequences that a statement names, in its order. */
    private static List<QualifiedName> names(Statement statement) {
        if (statement instanceof CreateSequence create) {
            return List.of(create.name());
        } else if (statement instanceof AlterSequence alter) {
            return List.of(alter.name());
        } else if (statement instanceof AlterSequenceOwner alter) {
            return List.of(alter.name());
        } else if (statement instanceof RenameSequence rename) {
            return List.of(rename.name(), rename.newName());
        } else if (statement instanceof CommentOnSequence comment) {
            return List.of(comment.name());
        } else if (statement instanceof DropSequence drop) {
            return drop.names();
        } else if (statement instanceof Grant grant) {
            return grant.target() instanceof Grant.Sequences several ? several.names() : List.of();
        } else if (statement instanceof Show show) {
            return show.name() == null ? List.of() : List.of(show.name());
        } else if (statement instanceof ForwardSetval set) {
            return List.of(set.sequence());
        } else if (statement instanceof Explain explain) {
            return names(explain.statement());
        }
        List<QualifiedName> names = new ArrayList<>();
        if (statement instanceof Select select) {
            for (Expression expression : select.nodes()) {
                if (expression.sequence() instanceof SequenceReference.Named named) {
                    names.add(named.name());
                }
            }
        }
        return names;
    }
}
