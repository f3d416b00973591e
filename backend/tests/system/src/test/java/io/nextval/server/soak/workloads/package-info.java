/**
 * The workloads of the random fault harness. To add one, implement {@code Load} and list it in
 * {@code Load.all}.
 */
@NullMarked
package io.nextval.server.soak.workloads;

import org.jspecify.annotations.NullMarked;
