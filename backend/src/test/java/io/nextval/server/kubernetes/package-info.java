/**
 * The runbook in Kubernetes. Its API server, its controllers and kubectl are the real ones ({@code
 * ControlPlane}). What needs containers and a network of their own is played by {@code Pods}: each
 * pod is a real node in a process, at a loopback address that no pod had before.
 */
@NullMarked
package io.nextval.server.kubernetes;

import org.jspecify.annotations.NullMarked;
