package io.nextval.hibernate.entities;

import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The place of an attribute in an entity, possibly inside embeddables. It reads the attribute from
 * an entity, or from a state: Hibernate's array with a value for each top-level attribute.
 * Immutable.
 */
final class AttributePath {
    private record Step(ComponentType embeddable, int position) {}

    private final EntityPersister persister;
    private final List<Step> steps = new ArrayList<>();
    private final String name;
    private final int index;
    private final Type type;

    AttributePath(EntityPersister persister, List<String> names) {
        this.persister = persister;
        this.name = persister.getEntityName() + '.' + String.join(".", names);
        this.index = List.of(persister.getPropertyNames()).indexOf(names.get(0));
        Type reached = persister.getPropertyTypes()[index];
        for (String each : names.subList(1, names.size())) {
            ComponentType embeddable = (ComponentType) reached;
            int position = embeddable.getPropertyIndex(each);
            steps.add(new Step(embeddable, position));
            reached = embeddable.getSubtypes()[position];
        }
        this.type = reached;
    }

    /** Whether Hibernate's UPDATE statements include the top-level attribute. */
    boolean isInUpdates() {
        return persister.isMutable() && persister.getPropertyUpdateability()[index];
    }

    /** Whether the state has the attribute. A lazy one may not be loaded. */
    boolean isLoadedIn(@Nullable Object[] state) {
        return state[index] != LazyPropertyInitializer.UNFETCHED_PROPERTY;
    }

    @Nullable Object inState(@Nullable Object[] state) {
        return within(state[index]);
    }

    @Nullable Object inEntity(Object entity) {
        return within(persister.getValue(entity, index));
    }

    boolean areEqual(@Nullable Object one, @Nullable Object other) {
        if (one instanceof String text && other instanceof String otherText) {
            // A CHAR column returns its text padded with spaces.
            return text.stripTrailing().equals(otherText.stripTrailing());
        }
        if (one == null || other == null) {
            return one == null && other == null;
        }
        return type.isEqual(one, other, persister.getFactory());
    }

    /** Copies the top-level attribute into the state. Both then share an embeddable. */
    void copyToState(Object entity, @Nullable Object[] state) {
        state[index] = persister.getValue(entity, index);
    }

    /** Copies only this attribute into the state, with an array in place of each embeddable. */
    void copyValueToState(Object entity, @Nullable Object[] state) {
        @Nullable Object[] values = state;
        int position = index;
        for (Step step : steps) {
            @Nullable Object[] inner = step.embeddable().getPropertyValues(values[position]);
            values[position] = inner;
            values = inner;
            position = step.position();
        }
        values[position] = inEntity(entity);
    }

    /** Gives the state an embeddable of its own, so that it shows later changes of the entity's. */
    void unshare(@Nullable Object[] state) {
        if (!steps.isEmpty() && isLoadedIn(state)) {
            state[index] = steps.get(0).embeddable().deepCopy(state[index], persister.getFactory());
        }
    }

    /** Reverts the state if the attribute has changed, but is not among the dirty ones. */
    void revertUnlessIn(int[] dirty, @Nullable Object[] state, @Nullable Object[] before) {
        if (isLoadedIn(state)
                && isLoadedIn(before)
                && !areEqual(inState(state), inState(before))
                && Arrays.stream(dirty).noneMatch(each -> each == index)) {
            state[index] = before[index];
        }
    }

    /** Copies the attribute into the entity, with its embeddable if the entity has none. */
    void copyToEntity(@Nullable Object[] state, Object entity) {
        persister.setValue(entity, index, copy(state[index], persister.getValue(entity, index), 0));
    }

    @Override
    public String toString() {
        return name;
    }

    private @Nullable Object copy(@Nullable Object source, @Nullable Object target, int depth) {
        if (depth == steps.size()) {
            return source;
        }
        ComponentType embeddable = steps.get(depth).embeddable();
        if (target == null) {
            return embeddable.deepCopy(source, persister.getFactory());
        }
        int position = steps.get(depth).position();
        @Nullable Object[] values = embeddable.getPropertyValues(target);
        values[position] =
                copy(embeddable.getPropertyValue(source, position), values[position], depth + 1);
        // Only Hibernate 6 needs the session, for a record, in which it cannot set a number anyway.
        return embeddable.replacePropertyValues(target, values, null);
    }

    private @Nullable Object within(@Nullable Object topLevel) {
        Object value = topLevel;
        for (Step step : steps) {
            value = step.embeddable().getPropertyValue(value, step.position());
        }
        return value;
    }
}
