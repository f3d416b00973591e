/** Lists that may not fit into memory, in private temporary files. */
@NullMarked
package io.nextval.server.cli.spill;

import org.jspecify.annotations.NullMarked;
