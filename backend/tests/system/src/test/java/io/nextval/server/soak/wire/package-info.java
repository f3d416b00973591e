/**
 * Reads the Raft messages that pass the test proxies: to check Raft's invariants, and to start a
 * fault at a particular message. Both fault harnesses use it.
 */
package io.nextval.server.soak.wire;
