package io.nextval.server.state.view;

/** A snapshot of a sequence and its accounts at one log entry. Thread-safe. */
public record SequenceAccounts(SequenceInfo sequence, AccountList accounts) {}
