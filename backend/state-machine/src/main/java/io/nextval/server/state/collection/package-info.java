/** A collection that can be read as a snapshot while the applying thread changes it. */
@NullMarked
package io.nextval.server.state.collection;

import org.jspecify.annotations.NullMarked;
