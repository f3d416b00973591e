/** Writes the files that commands leave for their user, such as dumps and reports. */
@NullMarked
package io.nextval.server.cli.files;

import org.jspecify.annotations.NullMarked;
