package io.nextval.hibernate.optimizers;

import io.nextval.hibernate.cluster.OptimizerClaim;
import io.nextval.hibernate.mapping.BootAccess;
import io.nextval.wire.optimizers.IdOptimizer;

import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.id.enhanced.SequenceStyleGenerator;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Gives each sequence generator of a new factory a {@link GeneratorGuard}, after schema generation.
 * A factory whose connections do not reach a cluster stays as it is.
 *
 * <p>A guard claims its optimizer before the first id, so an application that never inserts claims
 * nothing. The startup only {@linkplain OptimizerClaim#preview previews} the claims. It makes them
 * if the guards cannot be installed, because nothing else would.
 */
public final class OptimizerChecks implements SessionFactoryObserver {
    private static final long serialVersionUID = 1L;
    private static final int TIMEOUT_SECONDS = 10;
    private static final String MISMATCH_STRATEGY =
            "hibernate.id.sequence.increment_size_mismatch_strategy";
    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    private transient List<GeneratorGuard> guards = List.of();

    @Override
    public void sessionFactoryCreated(SessionFactory created) {
        GlobalStart.end();
        try {
            guards = guards((SessionFactoryImplementor) created);
            guard((SessionFactoryImplementor) created);
        } catch (LinkageError e) { // the wrapping driver also serves versions before 6.6
            LOGGER.warning(
                    "Nextval cannot check the optimizers of this Hibernate version, so make sure that all applications of a global sequence use the same one: "
                            + e);
        }
    }

    @Override
    public void sessionFactoryClosed(SessionFactory closed) {
        GlobalStart.end(); // after a start that has failed
        guards.forEach(GeneratorGuard::leave);
    }

    static Map<String, Object> settings(SessionFactoryImplementor factory) {
        return factory.getServiceRegistry()
                .requireService(ConfigurationService.class)
                .getSettings();
    }

    private static List<GeneratorGuard> guards(SessionFactoryImplementor factory) {
        List<IdOptimizer> stopped = OptimizerClaim.stopped(settings(factory));
        List<SequenceStyleGenerator> revisions = SequenceGenerators.ofRevisions(factory);
        return SequenceGenerators.of(factory).stream()
                .map(
                        each ->
                                new GeneratorGuard(
                                        each,
                                        revisions.contains(each),
                                        factory.getSqlStringGenerationContext(),
                                        stopped))
                .toList();
    }

    private void guard(SessionFactoryImplementor factory) {
        Map<String, Object> settings = settings(factory);
        if (guards.isEmpty()) {
            return;
        }
        if (!BootAccess.isAllowed(factory) || !checkNow(factory, guards, settings)) {
            boolean unused = install(guards);
        }
    }

    /** Returns false if it has done nothing, although later connections may reach a cluster. */
    private static boolean checkNow(
            SessionFactoryImplementor factory,
            List<GeneratorGuard> guards,
            Map<String, Object> settings) {
        JdbcConnectionAccess access;
        Connection connection;
        try {
            access = factory.getJdbcServices().getBootstrapJdbcConnectionAccess();
            connection = access.obtainConnection();
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.FINE, "no connection to check the optimizers at startup", e);
            return false;
        }
        try {
            boolean reaches = GeneratorClaims.reachesCluster(connection);
            if (reaches) {
                check(connection, guards, install(guards), settings);
            }
            return reaches || !settings.containsKey("hibernate.multi_tenant_connection_provider");
        } finally {
            try {
                access.releaseConnection(connection);
            } catch (SQLException e) {
                LOGGER.log(Level.FINE, "cannot release the connection", e);
            }
        }
    }

    private static void check(
            Connection connection,
            List<GeneratorGuard> guards,
            boolean installed,
            Map<String, Object> settings) {
        List<GeneratorClaims> all = guards.stream().map(GeneratorGuard::claims).toList();
        boolean available =
                GlobalStart.report(connection, all.stream().map(GeneratorClaims::name).toList());
        if ("fix".equalsIgnoreCase(String.valueOf(settings.get(MISMATCH_STRATEGY)).strip())) {
            all.forEach(claims -> requireIncrement(connection, claims, available));
        }
        if (installed && !available) {
            return;
        }
        for (GeneratorClaims claims : all) {
            try {
                if (installed) {
                    claims.preview(connection, TIMEOUT_SECONDS);
                } else {
                    claims.check(connection, TIMEOUT_SECONDS);
                }
            } catch (SQLException e) {
                if (OptimizerClaim.isRefusal(e)) {
                    throw new MappingException(claims.failure(e), e);
                }
                LOGGER.log(Level.FINE, "the optimizer will be checked before its first id", e);
                if (!String.valueOf(e.getSQLState()).startsWith("42")) {
                    return; // not about this sequence, so the others would wait in vain too
                }
            }
        }
    }

    /** Hibernate adopts increments only at its start, which an outage leaves without them. */
    private static void requireIncrement(
            Connection connection, GeneratorClaims claims, boolean available) {
        try {
            if (claims.mayHaveMissedIncrement(connection, available, TIMEOUT_SECONDS)) {
                throw new MappingException(
                        "%s is fix, but Hibernate could not read the increment of sequence %s from the Nextval cluster. Start the application while the cluster is available, or remove that setting and set allocationSize to the increment"
                                .formatted(MISMATCH_STRATEGY, claims.name()));
            }
        } catch (SQLException e) {
            LOGGER.log(Level.FINE, "the increment will be checked before the first id", e);
        }
    }

    private static boolean install(List<GeneratorGuard> guards) {
        try {
            for (GeneratorGuard guard : guards) {
                guard.install();
            }
            return true;
        } catch (ReflectiveOperationException e) {
            LOGGER.warning(
                    "Nextval checks the optimizers of sequence generators only at startup, so make sure that all applications of a sequence use the same one: "
                            + e);
            return false;
        }
    }
}
