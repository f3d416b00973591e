/**
 * Reads what the dump tools of databases write, and the scripts that their consoles run, for the
 * sequences and numbered columns in it. {@link io.nextval.server.cli.importing.script.Dump} is the
 * way in, and {@link io.nextval.server.cli.importing.script.Found} what comes out. A file is read
 * once from its beginning to its end; memory is used for what it defines, never for what is in its
 * tables. One thread.
 */
@NullMarked
package io.nextval.server.cli.importing.script;

import org.jspecify.annotations.NullMarked;
