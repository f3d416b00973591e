/** Tests of a node's configuration. */
@NullMarked
package io.nextval.server.config;

import org.jspecify.annotations.NullMarked;
