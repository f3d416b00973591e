package io.nextval.server.consensus.transport;

/**
 * A node that answers at the address of another.
 *
 * @param expected the peer id of the node that should be at the address
 * @param found the peer id of the node that answered
 */
public record WrongNode(String expected, String found, String address) {}
