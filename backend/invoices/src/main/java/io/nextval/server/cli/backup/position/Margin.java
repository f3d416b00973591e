package io.nextval.server.cli.backup.position;

/**
 * How many values a sequence skips, as {@link MarginRule} has decided.
 *
 * @param calculation how the default was derived, for the operator
 * @param isNarrow whether an ordinary burst could exceed it, so that the operator must check it
 */
public record Margin(long values, Basis basis, String calculation, boolean isNarrow) {

    /** For a sequence whose documents prove its position. */
    public static final Margin NONE = new Margin(0, Basis.EVIDENCE, "", false);

    /** What has decided a margin. */
    public enum Basis {
        EVIDENCE,
        CHOICE,
        DISTANCE,
        RATE,
        COLUMN,
        ELAPSED_TIME
    }
}
