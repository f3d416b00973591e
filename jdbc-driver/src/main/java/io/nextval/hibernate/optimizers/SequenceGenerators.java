package io.nextval.hibernate.optimizers;

import io.nextval.hibernate.mapping.Definition;
import io.nextval.wire.optimizers.IdOptimizer;
import io.nextval.wire.optimizers.IdOptimizer.Kind;

import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.generator.Generator;
import org.hibernate.id.CompositeNestedGeneratedValueGenerator.GenerationPlan;
import org.hibernate.id.enhanced.HiLoOptimizer;
import org.hibernate.id.enhanced.LegacyHiLoAlgorithmOptimizer;
import org.hibernate.id.enhanced.NoopOptimizer;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.id.enhanced.PooledLoOptimizer;
import org.hibernate.id.enhanced.PooledLoThreadLocalOptimizer;
import org.hibernate.id.enhanced.PooledOptimizer;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds Hibernate's own generators that draw from a sequence, and names their optimizers. */
final class SequenceGenerators {
    private static final Map<Class<?>, Kind> KINDS =
            Map.of(
                    NoopOptimizer.class, Kind.NONE,
                    PooledOptimizer.class, Kind.POOLED,
                    PooledLoOptimizer.class, Kind.POOLED_LO,
                    PooledLoThreadLocalOptimizer.class, Kind.POOLED_LO,
                    HiLoOptimizer.class, Kind.HILO,
                    LegacyHiLoAlgorithmOptimizer.class, Kind.LEGACY_HILO);

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<SequenceStyleGenerator> found = new ArrayList<>();

    private SequenceGenerators() {}

    /** Returns the generators of ids, of parts of ids, and of the ids of collection rows. */
    static List<SequenceStyleGenerator> of(SessionFactoryImplementor factory) {
        SequenceGenerators search = new SequenceGenerators();
        factory.getMappingMetamodel()
                .forEachEntityDescriptor(entity -> search.visit(entity.getGenerator()));
        factory.getMappingMetamodel()
                .forEachCollectionDescriptor(collection -> search.visit(collection.getGenerator()));
        return search.found;
    }

    /** Returns the generators of Envers' revision numbers. */
    static List<SequenceStyleGenerator> ofRevisions(SessionFactoryImplementor factory) {
        SequenceGenerators search = new SequenceGenerators();
        factory.getMappingMetamodel()
                .forEachEntityDescriptor(
                        entity -> {
                            if (isRevision(entity.getMappedClass())) {
                                search.visit(entity.getGenerator());
                            }
                        });
        return search.found;
    }

    private static boolean isRevision(@Nullable Class<?> type) {
        return type != null
                && (Stream.<Member>concat(
                                        Stream.of(type.getDeclaredFields()),
                                        Stream.of(type.getDeclaredMethods()))
                                .anyMatch(Definition::isRevisionNumber)
                        || isRevision(type.getSuperclass()));
    }

    /** Returns a generator, and those to which it delegates, as for the parts of an id. */
    static Set<Object> withDelegates(@Nullable Generator generator) {
        SequenceGenerators search = new SequenceGenerators();
        search.visit(generator);
        return search.seen;
    }

    /** Describes an optimizer; returns null for a class of the application's own. */
    static @Nullable IdOptimizer describe(Optimizer optimizer) {
        Kind kind = KINDS.get(optimizer.getClass());
        return kind == null ? null : IdOptimizer.of(kind, optimizer.getIncrementSize());
    }

    private void visit(@Nullable Object object) {
        if (object == null || !seen.add(object)) {
            return;
        }
        if (object instanceof SequenceStyleGenerator generator) {
            if (generator.getDatabaseStructure().isPhysicalSequence()) {
                found.add(generator);
            }
        } else if (object instanceof GenerationPlan part) {
            visit(part.getGenerator());
        } else if (object instanceof List<?> list) {
            list.forEach(this::visit);
        } else if (object instanceof Generator) {
            visitDelegates(object);
        }
    }

    /** Composite and native generators have no common API for those that they delegate to. */
    private void visitDelegates(Object generator) {
        for (Class<?> type = generator.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                boolean delegates =
                        Generator.class.isAssignableFrom(field.getType())
                                || field.getType() == List.class;
                try {
                    if (delegates && field.trySetAccessible()) {
                        visit(field.get(generator));
                    }
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("the field was made accessible", e);
                }
            }
        }
    }
}
