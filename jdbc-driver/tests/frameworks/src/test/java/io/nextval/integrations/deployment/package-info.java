/**
 * The packaged driver in processes of their own: application servers, the module path, and other
 * versions of Hibernate. The sources of the applications are resources of this package.
 */
@NullMarked
package io.nextval.integrations.deployment;

import org.jspecify.annotations.NullMarked;
