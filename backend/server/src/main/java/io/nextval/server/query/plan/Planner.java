package io.nextval.server.query.plan;

import io.nextval.server.query.value.PlanDeadline;
import io.nextval.server.query.value.Types;
import io.nextval.wire.program.ResultColumn;

import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelRoot;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.ProxyingMetadataHandlerProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql2rel.SqlRexConvertlet;
import org.apache.calcite.sql2rel.SqlToRelConverter;
import org.apache.calcite.sql2rel.StandardConvertletTable;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Turns the tree of a query into relational algebra: names and types are resolved, subqueries stay
 * subqueries. Thread-safe; throws {@code QueryException}.
 *
 * <p>Calcite's optimisers are not used: the plans are small, {@link FilterPushdown} does what
 * matters, and so neither rules nor metadata need classes that are compiled at run time.
 */
public final class Planner {
    private static final SqlToRelConverter.Config CONFIG =
            SqlToRelConverter.config()
                    .withExpand(false)
                    .withTrimUnusedFields(false)
                    .withRemoveSortInSubQuery(false)
                    .withInSubQueryThreshold(Integer.MAX_VALUE)
                    .withRelBuilderConfigTransform(
                            builder ->
                                    builder.withSimplify(false)
                                            .withSimplifyLimit(false)
                                            .withPruneInputOfAggregate(false)
                                            .withPushJoinCondition(false));

    /** A merge of two projections may drop a column, and with a set-returning one its rows. */
    private static final SqlToRelConverter.Config WITHOUT_MERGES =
            CONFIG.addRelBuilderConfigTransform(builder -> builder.withBloat(-1));

    private Planner() {}

    /**
     * Plans a query.
     *
     * @param tree a fresh tree; it is changed
     * @param schema the session's schema
     * @param deadline when it must end; then 54001
     */
    public static LogicalPlan plan(SqlNode tree, String schema, PlanDeadline deadline) {
        try {
            return convert(tree, schema, deadline);
        } catch (RuntimeException e) {
            throw PlanErrors.of(e);
        }
    }

    private static LogicalPlan convert(SqlNode tree, String schema, PlanDeadline deadline) {
        tree.accept(new LabelRewriter());
        tree.accept(new PgForms());
        boolean returnsSets = SetCalls.resolve(tree);
        RelDataTypeFactory factory = Types.newFactory(deadline);
        CatalogReader catalog = new CatalogReader(schema, factory);
        QueryValidator validator = new QueryValidator(catalog, factory, deadline);
        SqlNode valid = validator.validate(tree);
        HepPlanner planner = new HepPlanner(HepProgram.builder().build());
        // Calcite would compile a class to compute a constant, and read dates by its own rules.
        planner.setExecutor((rex, constants, reduced) -> reduced.addAll(constants));
        RelOptCluster cluster = RelOptCluster.create(planner, new RexBuilder(factory));
        cluster.setMetadataQuerySupplier(Planner::metadata);
        SqlToRelConverter converter =
                new SqlToRelConverter(
                        (type, sql, schemaPath, viewPath) -> {
                            throw new IllegalStateException(
                                    "views defined in SQL are not supported");
                        },
                        validator,
                        catalog,
                        cluster,
                        Planner::convertlet,
                        returnsSets ? WITHOUT_MERGES : CONFIG);
        RelRoot root = converter.convertQuery(valid, false, true);
        List<RelDataType> parameters = new ArrayList<>();
        for (RelDataTypeField field : validator.getParameterRowType(valid).getFieldList()) {
            parameters.add(field.getType());
        }
        return new LogicalPlan(withoutSortColumns(root), columns(root), parameters);
    }

    private static @Nullable SqlRexConvertlet convertlet(SqlCall call) {
        return TimeCalls.isNamed(call)
                ? TimeCalls::convert
                : StandardConvertletTable.INSTANCE.get(call);
    }

    private static RelMetadataQuery metadata() {
        return new RelMetadataQuery(
                new ProxyingMetadataHandlerProvider(DefaultRelMetadataProvider.INSTANCE)) {};
    }

    /** Columns that are only sorted by come last; they are not part of the result. */
    private static RelNode withoutSortColumns(RelRoot root) {
        if (root.isRefTrivial()) {
            return root.rel;
        }
        RexBuilder rex = root.rel.getCluster().getRexBuilder();
        List<RexNode> fields = new ArrayList<>();
        for (int index : root.fields.leftList()) {
            fields.add(rex.makeInputRef(root.rel, index));
        }
        return LogicalProject.create(
                root.rel, List.of(), fields, root.fields.rightList(), Set.of());
    }

    private static List<ResultColumn> columns(RelRoot root) {
        List<ResultColumn> columns = new ArrayList<>();
        for (RelDataTypeField field : root.validatedRowType.getFieldList()) {
            columns.add(new ResultColumn(label(field), Types.sentNameOf(field.getType())));
        }
        return columns;
    }

    /** The columns of VALUES are column1, column2 and so on, not as Calcite calls them. */
    private static String label(RelDataTypeField field) {
        return field.getName().startsWith("EXPR$")
                ? "column" + (field.getIndex() + 1)
                : field.getName();
    }
}
