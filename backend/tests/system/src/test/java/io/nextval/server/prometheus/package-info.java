@NullMarked
package io.nextval.server.prometheus;

import org.jspecify.annotations.NullMarked;
