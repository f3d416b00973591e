/** Tests of the reader of dumps that need no database. */
@NullMarked
package io.nextval.server.cli.importing.script;

import org.jspecify.annotations.NullMarked;
