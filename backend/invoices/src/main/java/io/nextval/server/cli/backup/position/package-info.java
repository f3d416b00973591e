/**
 * Decides where a sequence or a counter continues after a dump or a loss. {@code MarginRule}
 * decides how many values it skips, and {@code PositionRule} applies that margin.
 */
@NullMarked
package io.nextval.server.cli.backup.position;

import org.jspecify.annotations.NullMarked;
