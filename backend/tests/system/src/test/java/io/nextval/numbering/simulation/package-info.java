/**
 * Runs the driver's numbering after the commit and the real state machine in virtual time, against
 * a model of the application's database. {@link KeyedWorld} is one seeded run.
 */
@NullMarked
package io.nextval.numbering.simulation;

import org.jspecify.annotations.NullMarked;
