/** Restores and recoveries of a cluster whose applications use Hibernate. */
@NullMarked
package io.nextval.integrations.disaster;

import org.jspecify.annotations.NullMarked;
