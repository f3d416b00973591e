package io.nextval.hibernate.documents;

import io.nextval.hibernate.mapping.Finality;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.KeyedDraws.Drawn;

import org.hibernate.HibernateException;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.entity.EntityPersister;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Draws the keyed numbers of one attribute for a whole flush, when Hibernate asks for the first.
 * Thread-safe; each session is used by one thread. If the flush fails, the numbers stay open for
 * the retry.
 */
public final class FlushDraws {
    private static final int CALLS_MAX = 10_000;

    private final ClusterService service;
    private final MappedAttribute attribute;
    private final BiFunction<SharedSessionContractImplementor, Object, Call> calls;

    /** A number that was drawn for an entity before its turn. */
    record Early(Call call, Drawn drawn) {}

    public FlushDraws(
            ClusterService service,
            MappedAttribute attribute,
            BiFunction<SharedSessionContractImplementor, Object, Call> calls) {
        this.service = service;
        this.attribute = attribute;
        this.calls = calls;
    }

    public Drawn draw(
            SharedSessionContractImplementor session,
            Object entity,
            SequenceName sequence,
            boolean asText,
            Call call)
            throws SQLException {
        Map<Object, Early> early =
                service.settlements().early(service.documents(session), session, attribute);
        Early known = early.remove(entity);
        if (known != null && known.call.equals(call)) {
            return known.drawn;
        }
        List<Object> following =
                early.isEmpty()
                                && !attribute.isId()
                                && session.isTransactionInProgress()
                                && session.getPersistenceContextInternal().isFlushing()
                        ? following(session, entity)
                        : List.of();
        List<Call> all = new ArrayList<>(List.of(call));
        try {
            following.forEach(each -> all.add(calls.apply(session, each)));
        } catch (
                HibernateException
                        incomplete) { // That entity reports its missing value when it has its turn.
        }
        List<Drawn> drawn = service.cluster().draws().draw(sequence, asText, all, 0);
        for (int i = 1; i < all.size(); i++) {
            early.put(following.get(i - 1), new Early(all.get(i), drawn.get(i)));
        }
        return drawn.get(0);
    }

    /**
     * The entities that this flush will number after this one. The list ends before another kind of
     * entity that shares the sequence, so the numbers keep the order of the inserts.
     */
    private List<Object> following(SharedSessionContractImplementor session, Object entity) {
        List<Object> following = new ArrayList<>();
        EntityEntry first = null;
        EntityPersister persister = session.getEntityPersister(null, entity);
        Finality finality =
                attribute.definition().when().isEmpty()
                        ? null
                        : new Finality(attribute.definition(), persister.getMappedClass());
        Set<String> sharing =
                service.documents(session).entitiesOf(attribute.definition().sequence());
        for (Map.Entry<Object, EntityEntry> each :
                session.getPersistenceContextInternal().reentrantSafeEntityEntries()) {
            EntityEntry entry = each.getValue();
            Object other = each.getKey();
            if (first == null) {
                first = other == entity ? entry : null;
            } else if (entry.getStatus() == Status.MANAGED
                    && entry.isExistsInDatabase() == first.isExistsInDatabase()
                    && sharing.contains(entry.getEntityName())) {
                if (entry.getPersister() != persister || following.size() == CALLS_MAX) {
                    break;
                }
                if (attribute
                                .definition()
                                .isUnset(persister.getPropertyValue(other, attribute.name()))
                        && (finality == null || finality.isFinal(other))
                        && isWritten(session, other, entry)) {
                    following.add(other);
                }
            }
        }
        return following;
    }

    private boolean isWritten(
            SharedSessionContractImplementor session, Object entity, EntityEntry entry) {
        EntityPersister persister = entry.getPersister();
        return !entry.isExistsInDatabase()
                || (entry.getLoadedState() != null
                        && attribute.definition().isUnset(entry.getLoadedValue(attribute.name()))
                        && persister.findDirty(
                                        persister.getValues(entity),
                                        entry.getLoadedState(),
                                        entity,
                                        session)
                                != null);
    }
}
