package io.nextval.hibernate.documents;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.cluster.NextvalCluster;

import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.service.Service;
import org.hibernate.service.spi.Stoppable;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The Hibernate service that holds a registry's cluster and the documents of its factories. The
 * registry stops it when the factory is closed. Thread-safe.
 *
 * <p>Quarkus creates every service at build time, stops it, and uses it again at run time.
 */
public final class ClusterService implements Service, Stoppable {
    private static final long serialVersionUID = 1L;

    private final transient NextvalCluster cluster = new NextvalCluster();
    private final transient Settlements settlements =
            new Settlements(cluster.accounts(), cluster.log());
    private final transient Map<SessionFactory, FactoryDocuments> documents =
            Collections.synchronizedMap(new IdentityHashMap<>());

    public NextvalCluster cluster() {
        return cluster;
    }

    public Settlements settlements() {
        return settlements;
    }

    /** By factory, while it is open and has attributes with settle or afterCommit. */
    public Map<SessionFactory, FactoryDocuments> documents() {
        return documents;
    }

    public FactoryDocuments documents(SharedSessionContractImplementor session) {
        return requireNonNull(
                documents.get(session.getFactory()), "the SessionFactory is not open");
    }

    @Override
    public void stop() {
        cluster.stop();
    }
}
