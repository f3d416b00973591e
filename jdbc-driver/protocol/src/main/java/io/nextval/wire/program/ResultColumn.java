package io.nextval.wire.program;

/**
 * One column of a {@code Result}; the type is {@code int2}, {@code int4}, {@code int8}, {@code
 * numeric}, {@code float8}, {@code text}, {@code bool} or {@code timestamptz}.
 */
public record ResultColumn(String label, String typeName) {}
