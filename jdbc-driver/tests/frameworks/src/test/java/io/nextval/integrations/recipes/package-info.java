/** The recipes of docs/develop/frameworks.md and for numbering with JDBC, and their tests. */
@NullMarked
package io.nextval.integrations.recipes;

import org.jspecify.annotations.NullMarked;
