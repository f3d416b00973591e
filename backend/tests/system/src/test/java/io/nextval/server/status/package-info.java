/** Tests of the status that one node collects from all nodes. */
@NullMarked
package io.nextval.server.status;

import org.jspecify.annotations.NullMarked;
