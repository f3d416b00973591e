/** The leases on blocks of CACHE sequences, including those of dropped sequences. */
@NullMarked
package io.nextval.server.state.blocks;

import org.jspecify.annotations.NullMarked;
