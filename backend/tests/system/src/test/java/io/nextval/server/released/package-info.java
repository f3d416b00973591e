/** Opens what the released versions have stored, from {@code backend/tests/released}. */
@NullMarked
package io.nextval.server.released;

import org.jspecify.annotations.NullMarked;
