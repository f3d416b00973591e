package io.nextval.wire.program;

/** A column of a program: its label, the type of its values, and where they come from. */
public record ProgramColumn(String label, String typeName, ColumnSource source) {
    /** The type of a parameter for which the text specifies none; its value determines the type. */
    public static final String UNTYPED = "unknown";
}
