package io.nextval.server.postgres;

import io.nextval.server.config.ServerLimits;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The prepared statements and portals of one connection, counted in its {@link SessionMemory}. Used
 * by whoever has the conversation's turn.
 */
final class KeptObjects {
    private static final long STATEMENT_CHARS_MAX = ServerLimits.POSTGRES_STATEMENT_CHARS.value();

    private final SessionMemory memory;
    private final Map<String, Prepared> statements = new HashMap<>();
    private final Map<String, Portal> portals = new HashMap<>();
    private long statementChars;

    KeptObjects(SessionMemory memory) {
        this.memory = memory;
    }

    boolean hasStatement(String name) {
        return statements.containsKey(name);
    }

    Prepared statement(String name) throws SQLException {
        Prepared found = statements.get(name);
        if (found == null) {
            throw Refusals.of("26000", "prepared statement \"" + name + "\" does not exist");
        }
        return found;
    }

    Portal portal(String name) throws SQLException {
        Portal found = portals.get(name);
        if (found == null) {
            throw Refusals.of("34000", "portal \"" + name + "\" does not exist");
        }
        return found;
    }

    void keep(String name, Prepared statement) throws SQLException {
        closeStatement(name);
        if (statementChars + statement.size() > STATEMENT_CHARS_MAX) {
            throw Refusals.of(
                    "54000",
                    "the prepared statements of this connection have more than "
                            + STATEMENT_CHARS_MAX
                            + " characters; close some");
        } else if (!memory.kept().take(bytesOf(name, statement))) {
            throw SessionMemory.noRoom();
        }
        statements.put(name, statement);
        statementChars += statement.size();
    }

    void keep(String name, Portal portal) throws SQLException {
        closePortal(name);
        if (!memory.kept().take(bytesOf(name, portal))) {
            throw SessionMemory.noRoom();
        }
        portals.put(name, portal);
    }

    void closeStatement(String name) {
        Prepared old = statements.remove(name);
        if (old != null) {
            statementChars -= old.size();
            memory.kept().give(bytesOf(name, old));
        }
    }

    void closePortal(String name) {
        Portal old = portals.remove(name);
        if (old != null) {
            memory.kept().give(bytesOf(name, old));
            old.end(memory);
        }
    }

    void closeStatements() {
        List.copyOf(statements.keySet()).forEach(this::closeStatement);
    }

    void closePortals() {
        List.copyOf(portals.keySet()).forEach(this::closePortal);
    }

    private static long bytesOf(String name, Prepared statement) {
        return 2L * name.length() + statement.size() + 4L * statement.types().length;
    }

    /** A portal keeps its statement alive after the statement is closed. */
    private static long bytesOf(String name, Portal portal) {
        return bytesOf(name, portal.statement)
                + 2L * portal.formats.length
                + SessionMemory.bytesOf(portal.values);
    }
}
