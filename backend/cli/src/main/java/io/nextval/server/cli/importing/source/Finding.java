package io.nextval.server.cli.importing.source;

/** A sequence or auto-increment column of the source, or a failure to read one. */
public sealed interface Finding permits SourceSequence, RangedSequence, Unreadable {
    /** How the description of a column begins. */
    String COLUMN = "column ";

    /**
     * Its description in the source: {@code sequence shop.orders}, {@code column shop.orders.id}.
     */
    String source();

    /** Its name in the cluster. */
    String name();

    /** Whether it is the counter of a column, rather than a named sequence. */
    default boolean isColumn() {
        return source().startsWith(COLUMN);
    }
}
