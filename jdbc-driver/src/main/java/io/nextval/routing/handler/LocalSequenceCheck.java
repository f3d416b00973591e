package io.nextval.routing.handler;

import io.nextval.client.LogText;
import io.nextval.client.sequences.SequencePosition;
import io.nextval.routing.database.LocalSequence;
import io.nextval.routing.text.NamedSequence;
import io.nextval.routing.text.NewSequence;
import io.nextval.routing.url.ListedNames;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/**
 * Refuses to create a global sequence, or to draw from it, if it would repeat numbers of the
 * database's own sequence of that name. Each connection has an instance.
 *
 * <p>The evidence is a local position between the cluster's next value and its limit. A cut-over
 * keeps the local sequence before that range or disables it, and the way back restarts it beyond.
 * The local sequence is read first, because the cluster's only moves forward. Once a URL has drawn
 * from a sequence, it is not checked again, so the check never stops an application that is
 * inserting.
 */
final class LocalSequenceCheck {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final int URLS_MAX = 10_000;
    private static final int DRAWN_MAX = 100_000;
    private static final String ABORTED_TRANSACTION = "25P02";

    /** By the hash codes of the URLs, because those may contain passwords. */
    private static final Map<Integer, Set<Use>> DRAWN = new ConcurrentHashMap<>();

    /** A name, and the schema or catalog that the application had chosen for the connection. */
    private record Use(String scope, NamedSequence name) {}

    private final ConnectionHandler connection;
    private final @Nullable ListedNames ignored;
    private final Set<Use> drawn;
    private volatile String scope = "";

    LocalSequenceCheck(ConnectionHandler connection, RoutingUrl url) {
        this.connection = connection;
        this.ignored = url.ignoredLocal();
        if (DRAWN.size() >= URLS_MAX) {
            DRAWN.clear();
        }
        String user = url.realProperties().getProperty("user", "");
        int key = List.of(url.realUrl(), user, url.clusterUrl()).hashCode();
        this.drawn = DRAWN.computeIfAbsent(key, unseen -> ConcurrentHashMap.newKeySet());
    }

    /** Notes that unqualified names now mean the sequences of another schema or catalog. */
    void entered(String schema) {
        scope = schema;
    }

    void beforeCreate(NewSequence created, Interruptible by) throws SQLException {
        LocalSequence local = read(created.name());
        if (local != null) {
            SequencePosition existing = connection.cluster().position(created.name().global(), by);
            if (existing == null || !local.isDisabledFor(existing)) {
                compare(created.name(), local, existing == null ? created.position() : existing);
            }
        }
    }

    void beforeDraw(NamedSequence name, Interruptible by) throws SQLException {
        LocalSequence local = drawn.contains(new Use(scope, name)) ? null : read(name);
        SequencePosition global =
                local == null ? null : connection.cluster().position(name.global(), by);
        if (local != null && global != null && !local.isDisabledFor(global)) {
            compare(name, local, global);
        }
    }

    /** Ends the checks of the sequence. After a draw that has failed, the next one is the first. */
    void drew(NamedSequence name) {
        Use use = new Use(scope, name);
        if (!drawn.contains(use) && !isIgnored(name)) {
            if (drawn.size() >= DRAWN_MAX) {
                drawn.clear();
            }
            drawn.add(use);
            connection.cluster().drew(name.global());
        }
    }

    private boolean isIgnored(NamedSequence name) {
        return ignored != null
                && ignored.find(name.global().schema(), name.global().name()) != null;
    }

    private @Nullable LocalSequence read(NamedSequence name) throws SQLException {
        if (isIgnored(name) || !connection.check().readsCatalog()) {
            return null;
        }
        try {
            return LocalSequence.read(connection.real(), connection.router().vendor(), name);
        } catch (SQLException | RuntimeException e) {
            if (e instanceof SQLException sql && ABORTED_TRANSACTION.equals(sql.getSQLState())) {
                throw sql; // as for any statement of that transaction; the next one checks again
            }
            LOG.info(
                    LogText.oneLine(
                            "cannot check whether the database has used a sequence %s of its own: %s"
                                    .formatted(name.global().name(), e)));
            return null;
        }
    }

    private static void compare(NamedSequence name, LocalSequence local, SequencePosition global)
            throws SQLException {
        BigInteger reached = local.farthest(global.increment());
        if (global.hasAhead(reached)) {
            throw RoutingErrors.refused(
                    "the global sequence %s would repeat numbers: its next value is %s, and the database's own sequence of that name has reached %s. Move the global sequence past it with nextval import, or take it out of nextval.sequences; see docs/start/existing-application.md. If the database's numbers may be repeated, set nextval.ignoreLocalSequences=%s"
                            .formatted(
                                    name.global(), global.next(), reached, name.global().name()));
        }
    }
}
