package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

/**
 * A global sequence as a statement names it.
 *
 * @param qualifier the database's schema, if the statement names one
 */
public record NamedSequence(@Nullable String qualifier, GlobalName global) {}
