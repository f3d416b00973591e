/** Reads text files in the encodings that users bring, and suggests names for typing errors. */
@NullMarked
package io.nextval.server.text;

import org.jspecify.annotations.NullMarked;
