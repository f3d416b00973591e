@NullMarked
package io.nextval.server.consensus.replication;

import org.jspecify.annotations.NullMarked;
