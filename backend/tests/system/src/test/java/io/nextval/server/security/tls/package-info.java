@NullMarked
package io.nextval.server.security.tls;

import org.jspecify.annotations.NullMarked;
