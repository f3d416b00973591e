package io.nextval.server.state.value;

/** A notice that accompanies a successful answer. SQLSTATE class 01 marks a warning. */
public record NoticeText(String sqlState, String message) {}
