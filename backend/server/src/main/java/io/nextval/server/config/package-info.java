/**
 * What a node is told before it starts. {@link io.nextval.server.config.Setting} has a row for each
 * option; {@code ConfigLoader} reads them from the command line, the environment and a properties
 * file into a {@link io.nextval.server.config.NodeConfig}. The help text and the page about
 * settings are made of the same rows, as is the list of limits of {@code ServerLimits}.
 *
 * <p>Nothing is corrected silently: an unknown name, a bad value, or a node that others could use
 * without showing who they are is a {@code StartupException}, whose one line says what to do.
 * Nothing here opens a socket or writes a file.
 *
 * <p>A setting's name, once released, is in people's files and scripts, and stays.
 */
@NullMarked
package io.nextval.server.config;

import org.jspecify.annotations.NullMarked;
