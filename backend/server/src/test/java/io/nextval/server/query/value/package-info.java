@NullMarked
package io.nextval.server.query.value;

import org.jspecify.annotations.NullMarked;
