/**
 * The public API of the Nextval JDBC driver.
 *
 * <p>{@link java.sql.DriverManager} finds {@link NextvalDriver}, which opens URLs of the form
 * {@code jdbc:nextval://host:port,…/schema}. {@link NextvalDataSource} and {@link
 * NextvalConnectionPoolDataSource} open the same connections from bean properties. {@link
 * DriverProperty} lists the connection properties, and {@link SqlErrorDetail} gives access to the
 * fields of an error. Connections are lightweight: all connections of a JVM to one cluster share
 * their sockets.
 *
 * <p>JDBC features that do not apply to a sequencer throw {@link
 * java.sql.SQLFeatureNotSupportedException} with SQLSTATE 0AX00, which connection pools do not
 * treat as a broken connection.
 *
 * <p>Every public name in this package is stable, because applications compile against it and
 * configuration files refer to it. Implementation classes belong in other packages.
 */
@NullMarked
package io.nextval.jdbc;

import org.jspecify.annotations.NullMarked;
