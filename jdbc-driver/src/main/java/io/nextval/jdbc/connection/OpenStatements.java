package io.nextval.jdbc.connection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Tracks a connection's statements in order to close them with it. Does not keep unreferenced
 * statements alive. Thread-safe.
 */
final class OpenStatements {
    private final Set<StatementBase> statements = Collections.newSetFromMap(new WeakHashMap<>());

    synchronized void add(StatementBase statement) {
        statements.add(statement);
    }

    synchronized void remove(StatementBase statement) {
        statements.remove(statement);
    }

    synchronized List<StatementBase> takeAll() {
        List<StatementBase> all = new ArrayList<>(statements);
        statements.clear();
        return all;
    }
}
