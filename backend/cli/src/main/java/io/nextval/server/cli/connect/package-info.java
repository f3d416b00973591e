/** URLs, passwords and probes with which commands reach a cluster or another database. */
@NullMarked
package io.nextval.server.cli.connect;

import org.jspecify.annotations.NullMarked;
