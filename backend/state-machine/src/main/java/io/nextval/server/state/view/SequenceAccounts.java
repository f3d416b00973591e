package io.nextval.server.state.view;

/** A sequence that keeps accounts, with them, at one entry of the log. Any thread. */
public record SequenceAccounts(SequenceInfo sequence, AccountList accounts) {}
