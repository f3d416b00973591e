package io.nextval.sql.reading.query;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.reading.term.NameReader;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

import java.util.function.BiPredicate;

/**
 * A call of a function that the server executes, which must be the only expression of its SELECT.
 *
 * @param alias of its column; null if it has none
 * @param item the only column of a SELECT without a table; null for any other query
 */
record SoleCall(SqlCall call, String function, @Nullable String alias, @Nullable SqlNode item) {
    /** Finds the first call in a tree that passes a test of its name; null if there is none. */
    static @Nullable SoleCall find(
            SqlNode tree, NameReader names, BiPredicate<String, SqlCall> test) throws SqlException {
        Finder finder = new Finder(test);
        tree.accept(finder);
        SqlCall found = finder.found;
        if (found == null) {
            return null;
        }
        SqlNode item = onlyItem(tree);
        String alias = null;
        if (item instanceof SqlCall as && as.getKind() == SqlKind.AS) {
            alias = names.simple(as.operand(1));
            item = as.operand(0);
        }
        return new SoleCall(found, name(found), alias, item);
    }

    /** Whether the call is all that the query selects. */
    boolean isSole() {
        return item == call;
    }

    /** Whether the column has a second call that passes the test. */
    boolean hasAnother(BiPredicate<String, SqlCall> test) {
        Finder finder = new Finder((name, other) -> other != call && test.test(name, other));
        if (item != null) {
            item.accept(finder);
        }
        return finder.found != null;
    }

    /** The label of the column. */
    String label() {
        return alias == null ? function : alias;
    }

    private static @Nullable SqlNode onlyItem(SqlNode tree) {
        return tree instanceof SqlSelect select
                        && select.getFrom() == null
                        && select.getWhere() == null
                        && select.getHaving() == null
                        && select.getSelectList().size() == 1
                ? select.getSelectList().get(0)
                : null;
    }

    /** The name of the function, with or without PostgreSQL's system schema; otherwise empty. */
    private static String name(SqlCall call) {
        SqlIdentifier name =
                call.getOperator() instanceof SqlFunction function
                        ? function.getSqlIdentifier()
                        : null;
        boolean ours =
                name != null
                        && (name.isSimple()
                                || (name.names.size() == 2
                                        && Identifier.fold(name.names.get(0))
                                                .equals("pg_catalog")));
        return name != null && ours ? Identifier.fold(name.names.get(name.names.size() - 1)) : "";
    }

    private static final class Finder extends SqlBasicVisitor<@Nullable Void> {
        private final BiPredicate<String, SqlCall> test;
        private @Nullable SqlCall found;

        Finder(BiPredicate<String, SqlCall> test) {
            this.test = test;
        }

        @Override
        public @Nullable Void visit(SqlCall call) {
            if (found == null && test.test(name(call), call)) {
                found = call;
            }
            return found == null ? super.visit(call) : null;
        }
    }
}
