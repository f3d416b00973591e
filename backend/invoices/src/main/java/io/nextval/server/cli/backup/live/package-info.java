/** Reads the definitions, positions, accounts and keys of a running cluster, a page at a time. */
@NullMarked
package io.nextval.server.cli.backup.live;

import org.jspecify.annotations.NullMarked;
