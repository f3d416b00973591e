/**
 * Tests of the Kubernetes runbook. The API server, the controllers, kubectl and Helm are real
 * ({@code ControlPlane}). {@code Pods} simulates containers and their network: each pod is a real
 * node process at a new loopback address.
 */
@NullMarked
package io.nextval.server.kubernetes;

import org.jspecify.annotations.NullMarked;
