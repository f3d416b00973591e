package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.generation.NumberMode;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.Finality;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.AnnotationBasedGenerator;
import org.hibernate.generator.BeforeExecutionGenerator;
import org.hibernate.generator.EventType;
import org.hibernate.generator.EventTypeSets;
import org.hibernate.generator.GeneratorCreationContext;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Member;
import java.util.EnumSet;

/**
 * Generates the value of a non-id attribute that is annotated with {@link NextvalSequence}, when
 * its entity is inserted. As with a column default, a value that is already set is kept. Only
 * Hibernate creates and calls this class. Thread-safe.
 */
public final class NextvalAttributeGenerator
        implements AnnotationBasedGenerator<NextvalSequence>, BeforeExecutionGenerator {
    private static final long serialVersionUID = 1L;

    private transient @Nullable NumberMode numbers;
    private transient @Nullable Definition definition;
    private transient @Nullable Finality finality;

    /** Creates a generator; called by Hibernate. */
    public NextvalAttributeGenerator() {}

    @Override
    public void initialize(
            NextvalSequence annotation, Member member, GeneratorCreationContext context) {
        definition = Definition.of(annotation, member);
        IdType type =
                IdType.of(
                        context.getProperty().getType().getReturnedClass(),
                        "a number",
                        definition.where());
        if (!definition.when().isEmpty() && !definition.whenIsSql()) {
            Finality checked =
                    new Finality(
                            definition,
                            context.getPersistentClass() == null
                                    ? member.getDeclaringClass()
                                    : context.getPersistentClass().getMappedClass());
            finality = definition.afterCommit() ? null : checked; // the numbering asks, later
        }
        numbers =
                Registration.add(
                        context.getServiceRegistry(),
                        MappedAttribute.of(definition, type, false, context));
    }

    @Override
    public @Nullable Object generate(
            SharedSessionContractImplementor session,
            Object owner,
            @Nullable Object current,
            EventType event) {
        if (current == null || requireNonNull(definition).isUnset(current)) {
            return finality == null || finality.isFinal(owner)
                    ? requireNonNull(numbers).next(session, owner)
                    : current;
        }
        if (event == EventType.INSERT) {
            requireNonNull(numbers).adopt(session, owner, current);
        }
        return current;
    }

    @Override
    public EnumSet<EventType> getEventTypes() {
        return finality == null ? EventTypeSets.INSERT_ONLY : EventTypeSets.INSERT_AND_UPDATE;
    }
}
