package io.nextval.hibernate.optimizers;

import static io.nextval.numbering.Log.oneLine;

import io.nextval.routing.url.GlobalSequences;

import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.id.IdentityGenerator;
import org.hibernate.id.IncrementGenerator;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.hibernate.id.enhanced.TableGenerator;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Warns when a factory with a wrapping URL has entities whose ids come from no sequence. The URL
 * cannot make those ids global. Hibernate calls this class once, at the end of its start.
 */
public final class LocalIds implements SessionFactoryObserver {
    private static final long serialVersionUID = 1L;
    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    @Override
    public void sessionFactoryCreated(SessionFactory created) {
        SessionFactoryImplementor factory = (SessionFactoryImplementor) created;
        try {
            Set<String> entities = entities(factory);
            if (!entities.isEmpty()
                    && OptimizerChecks.mayConnect(OptimizerChecks.settings(factory))
                    && isWrapped(factory)) {
                LOGGER.warning(
                        oneLine(
                                "these entities take their ids from a table or have the strategy IDENTITY, so other databases can get the same ids: %s. Unless that is intended, use a global sequence or @NextvalSequence"
                                        .formatted(String.join(", ", entities))));
            }
        } catch (SQLException | RuntimeException | LinkageError e) { // advice never stops a start
            LOGGER.log(Level.FINE, "cannot tell which ids stay local", e);
        }
    }

    private static Set<String> entities(SessionFactoryImplementor factory) {
        Set<String> entities = new TreeSet<>();
        factory.getMappingMetamodel()
                .forEachEntityDescriptor(
                        entity -> {
                            if (SequenceGenerators.withDelegates(entity.getGenerator()).stream()
                                    .anyMatch(LocalIds::isLocal)) {
                                entities.add(entity.getRootEntityName());
                            }
                        });
        return entities;
    }

    /** On a database without sequences, such as MySQL, Hibernate emulates one with a table. */
    private static boolean isLocal(Object generator) {
        return generator instanceof IdentityGenerator
                || generator instanceof TableGenerator
                || generator instanceof IncrementGenerator
                || (generator instanceof SequenceStyleGenerator style
                        && !style.getDatabaseStructure().isPhysicalSequence());
    }

    private static boolean isWrapped(SessionFactoryImplementor factory) throws SQLException {
        JdbcConnectionAccess access = factory.getJdbcServices().getBootstrapJdbcConnectionAccess();
        Connection connection = access.obtainConnection();
        try {
            return connection.isWrapperFor(GlobalSequences.class);
        } finally {
            access.releaseConnection(connection);
        }
    }
}
