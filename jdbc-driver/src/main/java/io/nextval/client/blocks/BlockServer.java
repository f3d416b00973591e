package io.nextval.client.blocks;

import io.nextval.client.connection.Peer;
import io.nextval.client.settings.Assurance;

/**
 * The server that granted a block.
 *
 * @param assurance how strongly the client that reserved the block verifies servers
 */
public record BlockServer(Peer peer, Assurance assurance) {}
