/**
 * Rewords the answers that earlier releases have stored. {@code docs/internals/data-directory.md}
 * lists all code for older stored forms.
 */
@NullMarked
package io.nextval.server.migration;

import org.jspecify.annotations.NullMarked;
