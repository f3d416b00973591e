/** Logins without sockets. */
@NullMarked
package io.nextval.server.security.auth;

import org.jspecify.annotations.NullMarked;
