package io.nextval.hibernate;

import io.nextval.hibernate.cluster.ClusterErrors;
import io.nextval.hibernate.documents.ClusterService;
import io.nextval.hibernate.generation.NumberMode;
import io.nextval.hibernate.mapping.MappedAttribute;

import org.hibernate.integrator.spi.Integrator;
import org.hibernate.integrator.spi.IntegratorService;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.service.UnknownServiceException;
import org.hibernate.service.spi.ServiceContributor;

/** Finds what the driver's service files have registered, and reports a file that was lost. */
final class Registration {
    private Registration() {}

    static ClusterService service(ServiceRegistry registry) {
        ClusterService service;
        try {
            service = registry.getService(ClusterService.class);
        } catch (UnknownServiceException e) {
            service = null;
        }
        if (service == null) {
            throw ClusterErrors.lostServiceFile(ServiceContributor.class, NextvalServices.class);
        }
        return service;
    }

    /** Adds an attribute to the factory that is being built, and returns how it gets numbers. */
    static NumberMode add(ServiceRegistry registry, MappedAttribute attribute) {
        ClusterService service = service(registry);
        for (Integrator each : registry.requireService(IntegratorService.class).getIntegrators()) {
            if (each instanceof NextvalMappings) {
                service.cluster().add(attribute);
                return NumberMode.of(service, attribute);
            }
        }
        throw ClusterErrors.lostServiceFile(Integrator.class, NextvalMappings.class);
    }
}
