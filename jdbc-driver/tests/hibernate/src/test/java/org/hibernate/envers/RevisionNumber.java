package org.hibernate.envers;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands in for the annotation of Envers, which the driver recognizes by its name. */
@Retention(RetentionPolicy.RUNTIME)
public @interface RevisionNumber {}
