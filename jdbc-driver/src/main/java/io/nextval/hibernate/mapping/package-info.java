/**
 * Reads and validates what the annotation and the mapping say about an attribute, and reads the
 * values of its entities. Internal.
 *
 * <p>{@link Definition} is the validated annotation, and {@link MappedAttribute} adds where
 * Hibernate stores the value. {@link MappingRules} refuses the mappings that cannot work.
 */
@NullMarked
package io.nextval.hibernate.mapping;

import org.jspecify.annotations.NullMarked;
