/** What the client ports share: listening, admission and memory limits. */
@NullMarked
package io.nextval.server.endpoint.listener;

import org.jspecify.annotations.NullMarked;
