package io.nextval.hibernate.optimizers;

import static io.nextval.numbering.Log.oneLine;

import io.nextval.hibernate.cluster.SchemaAction;
import io.nextval.routing.url.GlobalSequences;
import io.nextval.routing.url.StartListener;

import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.Namespace;
import org.hibernate.boot.model.relational.Sequence;
import org.hibernate.engine.spi.SessionFactoryImplementor;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;

/** What the start of a factory does about the global sequences of a wrapping URL. */
public final class GlobalStart {
    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    private GlobalStart() {}

    /**
     * Until {@link #end}, an outage takes the global sequences out of the model that Hibernate
     * validates or updates. Before a generator's first id, its claim checks that the sequence
     * exists and has a fitting increment.
     */
    public static void begin(Metadata metadata, SessionFactoryImplementor factory) {
        try {
            if (SchemaAction.inspects(OptimizerChecks.settings(factory))) {
                StartListener.OF_THREAD.set(
                        (global, reason) -> leaveOut(metadata, factory, global, reason));
            }
        } catch (LinkageError e) { // the wrapping driver also serves versions before 6.6
            LOGGER.log(Level.FINE, "cannot read the settings of this Hibernate version", e);
        }
    }

    static void end() {
        StartListener.OF_THREAD.remove();
    }

    private static void leaveOut(
            Metadata metadata,
            SessionFactoryImplementor factory,
            GlobalSequences global,
            String outage)
            throws SQLException {
        Set<String> names = new TreeSet<>();
        for (Namespace namespace : metadata.getDatabase().getNamespaces()) {
            for (Iterator<Sequence> all = namespace.getSequences().iterator(); all.hasNext(); ) {
                String name = factory.getSqlStringGenerationContext().format(all.next().getName());
                if (global.find(name) != null) {
                    all.remove();
                    names.add(name);
                }
            }
        }
        if (!names.isEmpty()) {
            LOGGER.warning(
                    oneLine(
                            "the Nextval cluster is unavailable, so Hibernate's schema management leaves out the sequences %s. The driver checks each before its first id. The error: %s"
                                    .formatted(String.join(", ", names), outage)));
        }
    }

    /**
     * Logs which of the generators' sequences are global, and returns false if the cluster is down.
     */
    static boolean report(Connection connection, List<String> sequences) {
        try {
            if (!connection.isWrapperFor(GlobalSequences.class)) {
                return true;
            }
            GlobalSequences cluster = connection.unwrap(GlobalSequences.class);
            Set<String> global = new TreeSet<>();
            Set<String> local = new TreeSet<>();
            for (String name : sequences) {
                (cluster.find(name) == null ? local : global).add(name);
            }
            if (!local.isEmpty()) {
                Set<String> ranged = cluster.namesWithRanges();
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
                local.removeIf(name -> ranged.contains(name.replace("\"", "")));
            }
            if (!global.isEmpty()) {
                LOGGER.info(
                        oneLine(
                                "the ids of these sequences are global, and come from the Nextval cluster: "
                                        + String.join(", ", global)));
            }
            if (!local.isEmpty()) {
                LOGGER.warning(
                        oneLine(
                                "nextval.sequences does not list these sequences, so other databases can get the same ids: %s. Unless that is intended, list them, or set nextval.sequences=*"
                                        .formatted(String.join(", ", local))));
            }
            return global.isEmpty() || cluster.outage() == null;
        } catch (SQLException e) {
            LOGGER.log(Level.FINE, "cannot tell which sequences are global", e);
            return true;
        }
    }
}
