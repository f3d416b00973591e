/**
 * What commands need to connect to a cluster or another database: URL parsing, passwords, JDBC
 * driver loading, and probes of single nodes.
 */
@NullMarked
package io.nextval.server.cli.connect;

import org.jspecify.annotations.NullMarked;
