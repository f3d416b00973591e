/**
 * The configuration and limits of a node. {@code Setting} has one row per setting, and {@code
 * ConfigLoader} reads the settings from the command line, the environment and a properties file
 * into a {@code NodeConfig}. The help text and {@code docs/reference/configuration.md} are
 * generated from the same rows, as the table of limits is from {@code ServerLimits}.
 *
 * <p>Nothing is corrected silently. An unknown name, an invalid value, or a port that is exposed
 * without authentication causes a {@code StartupException}, whose one-line message says what to do.
 * This package opens no sockets and writes no files.
 *
 * <p>A released setting is never renamed, because users' files and scripts depend on its name.
 */
@NullMarked
package io.nextval.server.config;

import org.jspecify.annotations.NullMarked;
