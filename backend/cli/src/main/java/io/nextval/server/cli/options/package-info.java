/**
 * The options that several commands share, as picocli mixins, and the converters and help layout
 * for options.
 */
@NullMarked
package io.nextval.server.cli.options;

import org.jspecify.annotations.NullMarked;
