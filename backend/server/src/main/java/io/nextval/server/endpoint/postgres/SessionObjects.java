package io.nextval.server.endpoint.postgres;

import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The prepared statements and portals of one connection, accounted in its {@link SessionMemory}.
 * Used only by the thread that currently runs the {@link Conversation}.
 */
final class SessionObjects {
    private static final long STATEMENT_CHARS_MAX = ServerLimits.POSTGRES_STATEMENT_CHARS.value();

    private final SessionMemory memory;
    private final Map<String, PreparedQuery> statements = new HashMap<>();
    private final Map<String, Portal> portals = new HashMap<>();
    private long statementChars;

    SessionObjects(SessionMemory memory) {
        this.memory = memory;
    }

    boolean hasPortal(String name) {
        return portals.containsKey(name);
    }

    /** Returns null if the statement does not exist. */
    @Nullable PreparedQuery findStatement(String name) {
        return statements.get(name);
    }

    PreparedQuery statement(String name) throws SQLException {
        PreparedQuery found = statements.get(name);
        if (found == null) {
            throw ProtocolErrors.of(
                    SqlState.UNDEFINED_PREPARED_STATEMENT,
                    "prepared statement \"" + name + "\" does not exist");
        }
        return found;
    }

    Portal portal(String name) throws SQLException {
        Portal found = portals.get(name);
        if (found == null) {
            throw ProtocolErrors.of(
                    SqlState.UNDEFINED_PORTAL, "portal \"" + name + "\" does not exist");
        }
        return found;
    }

    void keep(String name, PreparedQuery statement) throws SQLException {
        if (statements.containsKey(name)) {
            throw ProtocolErrors.of(
                    SqlState.DUPLICATE_PREPARED_STATEMENT,
                    "prepared statement \"" + name + "\" already exists");
        } else if (statementChars + statement.size() > STATEMENT_CHARS_MAX) {
            throw ProtocolErrors.of(
                    SqlState.PROGRAM_LIMIT,
                    "the prepared statements of this connection exceed the limit of "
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
        PreparedQuery old = statements.remove(name);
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

    /** Keeps the unnamed statement. */
    void closeNamedStatements() {
        statements.keySet().stream()
                .filter(name -> !name.isEmpty())
                .toList()
                .forEach(this::closeStatement);
    }

    void closePortals() {
        if (!portals.isEmpty()) {
            List.copyOf(portals.keySet()).forEach(this::closePortal);
        }
    }

    private static long bytesOf(String name, PreparedQuery statement) {
        return 2L * name.length() + statement.bytes();
    }

    /** A portal keeps its statement alive after the statement is closed. */
    private static long bytesOf(String name, Portal portal) {
        return bytesOf(name, portal.statement)
                + 2L * portal.formats.length
                + SessionMemory.bytesOf(portal.values);
    }
}
