package io.nextval.hibernate;

import io.nextval.hibernate.aftercommit.GeneratedKeyColumns;
import io.nextval.hibernate.cluster.ExistingRows;
import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.cluster.SequencePlaces;
import io.nextval.hibernate.documents.ClusterService;
import io.nextval.hibernate.documents.FactoryDocuments;
import io.nextval.hibernate.documents.SettlementListeners;
import io.nextval.hibernate.entities.NumberListeners;
import io.nextval.hibernate.mapping.AnnotatedMember;
import io.nextval.hibernate.mapping.ArgumentAttribute;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.MappedKey;
import io.nextval.hibernate.mapping.MappingRules;
import io.nextval.hibernate.mapping.RowOptions;
import io.nextval.hibernate.mapping.WeakIdentityMap;
import io.nextval.hibernate.optimizers.GlobalStart;
import io.nextval.hibernate.optimizers.LocalIds;
import io.nextval.hibernate.optimizers.OptimizerChecks;

import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.Version;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

import java.util.List;
import java.util.Set;

/**
 * Validates the uses of {@link NextvalSequence} when a session factory is built, and creates or
 * validates their sequences according to the schema management settings. Also has the optimizers of
 * Hibernate's own generators checked. Hibernate finds this class through the service loader.
 */
public final class NextvalMappings implements Integrator {
    /** Creates an instance; called by the service loader. */
    public NextvalMappings() {}

    @Override
    public void integrate(
            Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
        if (!HibernateApi.canLink()) {
            return;
        }
        GlobalStart.begin(metadata, factory);
        factory.addObserver(new OptimizerChecks());
        factory.addObserver(new LocalIds(metadata));
        Set<AnnotatedMember> members = AnnotatedMember.of(metadata.getEntityBindings());
        if (!members.isEmpty()) {
            Registration.service(factory.getServiceRegistry())
                    .cluster()
                    .start(
                            factory.getServiceRegistry()
                                    .requireService(ConfigurationService.class)
                                    .getSettings());
            GeneratedKeyColumns generated = new GeneratedKeyColumns(metadata, factory);
            metadata.getEntityBindings().forEach(entity -> protectLaterNumbers(entity, generated));
            factory.addObserver(new Built(metadata, members));
        }
    }

    /** Does nothing. Hibernate 5 calls this method instead of the other, and has no default. */
    @Override
    @SuppressWarnings({"deprecation", "removal"})
    public void integrate(
            Metadata metadata,
            SessionFactoryImplementor factory,
            SessionFactoryServiceRegistry registry) {}

    /**
     * An object that was read before its row got the number or its key must neither overwrite them,
     * nor fail because of them.
     */
    private static void protectLaterNumbers(PersistentClass entity, GeneratedKeyColumns generated) {
        for (Property each : entity.getProperties()) {
            NextvalSequence annotation =
                    AnnotatedMember.annotation(
                            entity.getMappedClass(), each.getName(), NextvalSequence.class);
            if (annotation != null && annotation.afterCommit()) {
                each.setOptimisticLocked(false);
                if (Version.getVersionString().startsWith("6.")) {
                    each.setUpdateable(false); // as later versions do for every generated attribute
                }
                MappedKey key = MappedKey.of(entity, RowOptions.of(annotation));
                key.protect();
                generated.add(key, each);
            }
        }
    }

    @Override
    public void disintegrate(
            SessionFactoryImplementor factory, SessionFactoryServiceRegistry registry) {
        // nothing is kept
    }

    private static final class Built implements SessionFactoryObserver {
        private static final long serialVersionUID = 1L;

        private final transient Metadata metadata;
        private final transient Set<AnnotatedMember> members;
        private transient Runnable stop = () -> {};

        Built(Metadata metadata, Set<AnnotatedMember> members) {
            this.metadata = metadata;
            this.members = members;
        }

        @Override
        public void sessionFactoryCreated(SessionFactory created) {
            SessionFactoryImplementor factory = (SessionFactoryImplementor) created;
            ClusterService service = Registration.service(factory.getServiceRegistry());
            NextvalCluster cluster = service.cluster();
            List<MappedAttribute> attributes = cluster.take(metadata.getDatabase());
            for (AnnotatedMember each : members) {
                if (!each.isId()
                        && attributes.stream().noneMatch(it -> each.isOf(it.definition()))) {
                    throw new MappingException(
                            each.where()
                                    + " has @NextvalSequence, but Hibernate generates no value"
                                    + " there, so it would stay empty; put the annotation on the"
                                    + " mapped field or getter of a persistent attribute that is"
                                    + " not part of a collection element");
                }
            }
            attributes.forEach(attribute -> checkArguments(attribute, factory));
            MappingRules.check(attributes, factory);
            WeakIdentityMap<Object> awaited = new WeakIdentityMap<>();
            NumberListeners.register(factory, metadata, attributes, awaited);
            boolean hasTables = !(factory.getJdbcServices().getDialect() instanceof NextvalDialect);
            new SequencePlaces(cluster, new ExistingRows(factory, hasTables)).prepare(attributes);
            List<MappedAttribute> fixed =
                    attributes.stream().filter(each -> each.definition().isFixed()).toList();
            if (!fixed.isEmpty()) {
                new SettlementListeners(service, factory, fixed)
                        .addTo(factory.getEventEngine().getListenerRegistry());
            }
            List<MappedAttribute> withAccounts =
                    fixed.stream().filter(each -> each.definition().keepsAccounts()).toList();
            if (!withAccounts.isEmpty()) {
                FactoryDocuments documents =
                        new FactoryDocuments(cluster, factory, metadata, withAccounts, awaited);
                service.documents().put(factory, documents);
                stop =
                        () -> {
                            documents.stop();
                            service.documents().remove(factory);
                        };
                documents.start();
            }
        }

        @Override
        public void sessionFactoryClosing(SessionFactory closing) {
            stop.run();
        }

        private void checkArguments(MappedAttribute attribute, SessionFactoryImplementor factory) {
            for (ArgumentAttribute argument : ArgumentAttribute.of(attribute.definition())) {
                for (PersistentClass entity : entities(attribute)) {
                    argument.check(
                            factory.getMappingMetamodel()
                                    .getEntityDescriptor(entity.getEntityName()));
                }
            }
        }

        /** Hibernate may not name the entity of a part of a composite id. */
        private List<PersistentClass> entities(MappedAttribute attribute) {
            PersistentClass known = attribute.entity();
            if (known != null) {
                return List.of(known);
            }
            return metadata.getEntityBindings().stream()
                    .filter(entity -> entity.getSubclasses().isEmpty())
                    .filter(
                            entity ->
                                    AnnotatedMember.of(List.of(entity)).stream()
                                            .anyMatch(
                                                    member -> member.isOf(attribute.definition())))
                    .toList();
        }
    }
}
