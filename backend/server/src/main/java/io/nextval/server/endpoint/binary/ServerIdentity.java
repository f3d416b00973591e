package io.nextval.server.endpoint.binary;

import org.jspecify.annotations.Nullable;

import java.util.UUID;
import java.util.function.Supplier;

/**
 * The identity that a node reports in the handshake.
 *
 * @param clusterId gives null while the node belongs to none
 * @param incarnation drawn at random for each start
 */
public record ServerIdentity(
        Supplier<@Nullable UUID> clusterId, String nodeId, String version, UUID incarnation) {}
