package io.nextval.server.consensus.transport;

/**
 * A node that answers at the address of another.
 *
 * @param expected the peer id of the node that should be there
 * @param found the peer id of the node that is
 */
public record WrongNode(String expected, String found, String address) {}
