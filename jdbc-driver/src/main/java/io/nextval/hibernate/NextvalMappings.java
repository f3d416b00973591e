package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;
import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validates the uses of {@link NextvalSequence} when a session factory is built, and creates or
 * validates their sequences according to the schema management settings. Hibernate finds this class
 * through the service loader.
 */
public final class NextvalMappings implements Integrator {
    /** Creates an instance; called by the service loader. */
    public NextvalMappings() {}

    @Override
    public void integrate(
            Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
        Set<AnnotatedMember> members = AnnotatedMember.of(metadata.getEntityBindings());
        if (!members.isEmpty()) {
            factory.addObserver(new Built(metadata, members));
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
        private transient @Nullable OpenNumberSweeper sweeper;

        Built(Metadata metadata, Set<AnnotatedMember> members) {
            this.metadata = metadata;
            this.members = members;
        }

        @Override
        public void sessionFactoryCreated(SessionFactory created) {
            SessionFactoryImplementor factory = (SessionFactoryImplementor) created;
            NextvalCluster cluster = NextvalCluster.of(factory.getServiceRegistry());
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
            List<MappedAttribute> fixed =
                    attributes.stream().filter(each -> each.definition().isFixed()).toList();
            fixed.forEach(Built::checkFixed);
            NumberListeners.register(factory, metadata, attributes);
            new SequencePlaces(cluster, factory).prepare(attributes);
            if (!fixed.isEmpty()) {
                Set<String> names = new HashSet<>();
                for (MappedAttribute each : fixed) {
                    PersistentClass entity = requireNonNull(each.entity());
                    names.add(entity.getEntityName());
                    entity.getSubclasses().forEach(subclass -> names.add(subclass.getEntityName()));
                }
                new SettlementListeners(cluster.settlements(), names)
                        .addTo(factory.getEventEngine().getListenerRegistry());
                sweeper =
                        OpenNumberSweeper.start(
                                cluster,
                                factory,
                                fixed.stream().filter(each -> each.definition().settle()).toList());
            }
        }

        @Override
        public void sessionFactoryClosing(SessionFactory closing) {
            if (sweeper != null) {
                sweeper.stop();
            }
        }

        private static void checkFixed(MappedAttribute attribute) {
            Definition definition = attribute.definition();
            boolean drafts = !definition.when().isEmpty();
            String problem =
                    !attribute.isTopLevel()
                            ? "settle and when do not work in an embeddable or a composite id; move the attribute into the entity"
                            : drafts && attribute.isId()
                                    ? "a draft needs its id, so when does not work here; put the number into another attribute"
                                    : drafts
                                                    && definition.key().isEmpty()
                                                    && !requireNonNull(attribute.entity())
                                                            .isVersioned()
                                            ? "with when, two transactions could each give the draft a number; set key, for example to the id, or add a @Version attribute"
                                            : drafts
                                                            && !requireNonNull(attribute.property())
                                                                    .getValue()
                                                                    .hasAnyUpdatableColumns()
                                                    ? "with when, an UPDATE stores the number; remove updatable = false"
                                                    : drafts
                                                                    && !definition.isPrimitive()
                                                                    && !requireNonNull(
                                                                                    attribute
                                                                                            .property())
                                                                            .getValue()
                                                                            .isNullable()
                                                            ? "a draft has no number, so its column must allow NULL; remove nullable = false"
                                                            : null;
            if (problem != null) {
                throw new MappingException(definition.where() + ": " + problem);
            }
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
