/** What all ports of a node have in common. */
@NullMarked
package io.nextval.server.threads;

import org.jspecify.annotations.NullMarked;
