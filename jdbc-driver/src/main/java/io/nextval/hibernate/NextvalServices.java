package io.nextval.hibernate;

import io.nextval.hibernate.documents.ClusterService;

import org.hibernate.boot.registry.StandardServiceInitiator;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.service.spi.ServiceContributor;
import org.hibernate.service.spi.ServiceRegistryImplementor;

import java.util.Map;

/**
 * Registers the Hibernate services that {@link NextvalSequence} needs. The service that connects to
 * the cluster does nothing until a factory with an annotated entity is built, and other entities
 * are not affected. Hibernate finds this class through the service loader.
 */
public final class NextvalServices implements ServiceContributor {
    private static final class Initiator implements StandardServiceInitiator<ClusterService> {
        @Override
        public Class<ClusterService> getServiceInitiated() {
            return ClusterService.class;
        }

        @Override
        public ClusterService initiateService(
                Map<String, Object> settings, ServiceRegistryImplementor registry) {
            return new ClusterService();
        }
    }

    /** Creates an instance; called by the service loader. */
    public NextvalServices() {}

    @Override
    public void contribute(StandardServiceRegistryBuilder builder) {
        if (HibernateApi.canLink()) {
            builder.addInitiator(new Initiator());
            builder.addInitiator(new InsertStrategies.Initiator());
        }
    }
}
