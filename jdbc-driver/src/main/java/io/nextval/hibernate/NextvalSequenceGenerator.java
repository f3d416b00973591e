package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.generation.NumberMode;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;

import org.hibernate.MappingException;
import org.hibernate.Version;
import org.hibernate.boot.model.relational.Database;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.AnnotationBasedGenerator;
import org.hibernate.generator.GeneratorCreationContext;
import org.hibernate.id.BulkInsertionCapableIdentifierGenerator;
import org.hibernate.id.OptimizableGenerator;
import org.hibernate.id.enhanced.NoopOptimizer;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Member;
import java.util.Properties;

/**
 * Generates the ids of an entity that uses {@link NextvalSequence}. Only Hibernate creates and
 * calls this class. Thread-safe.
 *
 * <p>An HQL {@code INSERT … SELECT} calls a generator for each row only if the generator has an
 * optimizer with an increment above 1 and reports that the database cannot generate the ids. This
 * class implements the optimizer and bulk insertion interfaces only for that reason; the optimizer
 * never generates a value.
 */
public final class NextvalSequenceGenerator
        implements AnnotationBasedGenerator<NextvalSequence>,
                OptimizableGenerator,
                BulkInsertionCapableIdentifierGenerator {
    private static final long serialVersionUID = 1L;

    private final transient Optimizer optimizer = new NoopOptimizer(Long.class, 2);
    private transient @Nullable Definition definition;
    private transient @Nullable GeneratorCreationContext context;
    private transient Class<?> declared = Object.class;
    private transient IdType idType = IdType.LONG;
    private transient @Nullable NumberMode numbers;

    /** Creates a generator; called by Hibernate. */
    public NextvalSequenceGenerator() {}

    @Override
    public void initialize(
            NextvalSequence annotation, Member member, GeneratorCreationContext creation) {
        definition = Definition.of(annotation, member);
        context = creation;
        declared = Definition.type(member);
        if (creation.getProperty() == null && Version.getVersionString().startsWith("6.")) {
            throw new MappingException(
                    definition.where()
                            + ": Hibernate 6 cannot generate a part of an id with @IdClass; use"
                            + " @EmbeddedId, or Hibernate 7");
        }
    }

    /**
     * Records the id's type. For a part of an embedded id, Hibernate 6 passes the type of the whole
     * id, so the declared type of the attribute is used instead.
     */
    @Override
    public void configure(Type type, Properties parameters, ServiceRegistry serviceRegistry) {
        idType =
                IdType.of(
                        type.isComponentType() ? declared : type.getReturnedClass(),
                        "an id",
                        requireNonNull(definition).where());
    }

    /** Adds nothing to the database's schema, because the sequence is in the cluster. */
    @Override
    public void registerExportables(Database database) {}

    @Override
    public void initialize(SqlStringGenerationContext names) {
        GeneratorCreationContext creation = requireNonNull(context);
        numbers =
                Registration.add(
                        creation.getServiceRegistry(),
                        MappedAttribute.of(requireNonNull(definition), idType, true, creation));
    }

    @Override
    public Object generate(SharedSessionContractImplementor session, @Nullable Object entity) {
        return requireNonNull(requireNonNull(numbers).next(session, entity));
    }

    @Override
    public Optimizer getOptimizer() {
        return optimizer;
    }

    @Override
    public boolean supportsBulkInsertionIdentifierGeneration() {
        return false;
    }
}
