/** The description of a table that is numbered after the commit, from options or from a file. */
@NullMarked
package io.nextval.server.cli.tables;

import org.jspecify.annotations.NullMarked;
