package io.nextval.server.cli.ids;

import io.nextval.rules.SqlQuotes;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/**
 * A sequence of a PostgreSQL database, as its catalog describes it.
 *
 * @param type {@code smallint}, {@code integer} or {@code bigint}
 * @param mayAlter whether the connection's role has the rights of the sequence's owner
 * @param isOfExtension whether it, or the table that owns it, is part of an extension
 * @param owner the serial, identity or OWNED BY column; null if there is none, or if the sequence
 *     is part of an extension
 * @param filled the columns of numbers that take its values unchanged
 */
public record LocalSequence(
        long oid,
        QualifiedName name,
        String type,
        long increment,
        long minValue,
        long maxValue,
        long cache,
        @Nullable String comment,
        boolean mayAlter,
        boolean isOfExtension,
        @Nullable LocalColumn owner,
        List<LocalColumn> filled) {

    /** The name with its schema, quoted for PostgreSQL. */
    public String sql() {
        return SqlQuotes.identifier(Objects.requireNonNull(name.schema()))
                + '.'
                + SqlQuotes.identifier(name.name());
    }
}
