@NullMarked
package io.nextval.server.query;

import org.jspecify.annotations.NullMarked;
