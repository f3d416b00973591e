@NullMarked
package io.nextval.server.query.pattern;

import org.jspecify.annotations.NullMarked;
