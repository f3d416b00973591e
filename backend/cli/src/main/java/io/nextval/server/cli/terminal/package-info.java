/** The standard streams of a command. */
@NullMarked
package io.nextval.server.cli.terminal;

import org.jspecify.annotations.NullMarked;
