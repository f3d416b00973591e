package io.nextval.server.query;

import io.nextval.jdbc.functions.time.SessionClock;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.Operator;
import io.nextval.server.query.run.QuerySource;
import io.nextval.server.query.run.SequenceChoice;
import io.nextval.server.query.value.QueryCasts;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.Types;
import io.nextval.server.query.view.CatalogView;
import io.nextval.server.query.view.Relation;
import io.nextval.server.query.view.Scan;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterList;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.program.ResultColumn;

import org.apache.calcite.rel.type.RelDataType;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A query that is ready to run, any number of times and on several threads at once.
 *
 * @param operator gives the rows
 * @param columns labels and types of the rows
 * @param parameters type of each {@code ?}
 * @param scans what the operator reads
 */
record PlannedQuery(
        Operator operator,
        List<ResultColumn> columns,
        List<RelDataType> parameters,
        List<Scan> scans) {

    Description description() {
        return new Description(columns, parameters.stream().map(Types::sentNameOf).toList());
    }

    /** True if schemas or users are needed. */
    boolean readsCatalog() {
        return reads(CatalogView.Fill::ofCatalog);
    }

    /** True if the query reads the sequences for a dump. */
    boolean readsDump() {
        return scans.stream()
                .anyMatch(
                        scan ->
                                scan.relation() instanceof Relation.View view
                                        && view.view() == CatalogView.DUMP_SEQUENCES);
    }

    /** True if the status of all nodes is needed. */
    boolean readsReport() {
        return reads(fill -> fill == CatalogView.Fill.FIGURES);
    }

    /** Starts to read the counters and accounts that are needed. */
    CompletableFuture<Supplier<List<CounterList>>> counters(QuerySource source, Execution run) {
        List<Scan> ofNumbers =
                scans.stream()
                        .filter(
                                scan ->
                                        scan.relation() instanceof Relation.View view
                                                && view.view().fill() == CatalogView.Fill.NUMBERS)
                        .toList();
        if (ofNumbers.isEmpty()) {
            return CompletableFuture.completedFuture(List::of);
        } else if (ofNumbers.size() > 1) {
            return source.counters(name -> true);
        }
        Scan scan = ofNumbers.get(0);
        SequenceName only = scan.only(run);
        return only == null
                ? source.counters(scan.choice().apply(run).test())
                : source.countersOf(only);
    }

    private boolean reads(Predicate<CatalogView.Fill> fill) {
        return scans.stream()
                .anyMatch(
                        scan ->
                                scan.relation() instanceof Relation.View view
                                        && fill.test(view.view().fill()));
    }

    /**
     * True if the query only lists sequences or moves for people. Programs derive statements and
     * numbers from all other views, and from sequences read as tables, so those must not be stale.
     */
    boolean lists() {
        return scans.stream()
                .allMatch(
                        scan ->
                                scan.relation() instanceof Relation.View view
                                        && (view.view() == CatalogView.NEXTVAL_SEQUENCES
                                                || view.view() == CatalogView.PG_SEQUENCES
                                                || view.view() == CatalogView.MOVES
                                                || view.view().fill() == CatalogView.Fill.FIGURES
                                                || view.view().fill() == CatalogView.Fill.HINTS));
    }

    /** The sequences that are read as tables. */
    Set<QualifiedName> sequenceTables() {
        Set<QualifiedName> names = new HashSet<>();
        for (Scan scan : scans) {
            if (scan.relation() instanceof Relation.SequenceTable table) {
                names.add(table.name());
            }
        }
        return names;
    }

    /** The sequences that are needed, null for all; empty for none. */
    @Nullable Set<QualifiedName> sequences(Execution run) {
        Set<QualifiedName> names = sequenceTables();
        for (Scan scan : scans) {
            if (scan.relation() instanceof Relation.View view && view.view().fill().ofSequences()) {
                if (scan.schema() == null || scan.name() == null) {
                    return null;
                }
                SequenceName only = scan.only(run);
                if (only != null) {
                    names.add(new QualifiedName(only.schema(), only.name()));
                }
            }
        }
        return names;
    }

    /** What is needed of all sequences, if {@link #sequences} knows no names. */
    SequenceChoice choice(Execution run) {
        List<Scan> ofSequences =
                scans.stream()
                        .filter(
                                scan ->
                                        !(scan.relation() instanceof Relation.View view)
                                                || view.view().fill().ofSequences())
                        .toList();
        return ofSequences.size() == 1
                ? ofSequences.get(0).choice().apply(run)
                : SequenceChoice.ALL;
    }

    /** Parameters as the types that the query gives them. */
    List<@Nullable Object> typed(List<@Nullable Object> values, SessionClock clock) {
        if (values.size() < parameters.size()) {
            throw new QueryException(
                    SqlState.WRONG_PARAMETER_COUNT,
                    "no value for parameter " + (values.size() + 1));
        }
        List<@Nullable Object> typed = new ArrayList<>();
        for (int i = 0; i < parameters.size(); i++) {
            typed.add(QueryCasts.cast(values.get(i), Types.sentNameOf(parameters.get(i)), clock));
        }
        return typed;
    }
}
