package io.nextval.server.command.value;

import io.nextval.sql.model.SequenceDefinition;

/**
 * A sequence that is to be created together with others.
 *
 * @param schemaId identifies the incarnation of its schema; 0 for public
 * @param definition resolved and checked
 */
public record NewSequence(Target target, long schemaId, SequenceDefinition definition) {}
