package io.nextval.server.state.value;

import io.nextval.sql.model.QualifiedName;

import java.util.Comparator;

/**
 * The name of a sequence. Comparable only so that a hash table stays fast when a client chooses
 * colliding names; the order has no other meaning.
 */
public record SequenceName(String schema, String name) implements Comparable<SequenceName> {
    private static final Comparator<SequenceName> ORDER =
            Comparator.comparing(SequenceName::name).thenComparing(SequenceName::schema);

    /** The order for display: by schema, then by name. */
    public static final Comparator<SequenceName> BY_SCHEMA =
            Comparator.comparing(SequenceName::schema).thenComparing(SequenceName::name);

    @Override
    public int compareTo(SequenceName other) {
        return ORDER.compare(this, other);
    }

    /** The name with its schema, always. */
    public String qualified() {
        return schema + "." + name;
    }

    /** The name with its schema, quoted where a statement needs that. */
    public String toSql() {
        return new QualifiedName(schema, name).toSql();
    }

    /** As a user would write it: the schema only if it is not the default one. */
    public String display() {
        return schema.equals("public") ? name : schema + "." + name;
    }
}
