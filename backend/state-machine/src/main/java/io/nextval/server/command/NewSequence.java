package io.nextval.server.command;

import io.nextval.sql.SequenceDefinition;

/**
 * A sequence that is to be created together with others.
 *
 * @param schemaId the incarnation of its schema that is meant; 0 is that of public
 * @param definition resolved and checked
 */
public record NewSequence(Target target, long schemaId, SequenceDefinition definition) {}
