package io.nextval.server.command.value;

/**
 * The values of {@code SetReplicasCommand}, which the catalog stores unchanged.
 *
 * <p>Older versions store 3 both by default and after {@code SET REPLICAS 3}, and a snapshot does
 * not record which it was. A stored 3 therefore means "not set", and an operator's choice of three
 * has a value of its own. Older versions reject that value, so it is written only when every node
 * can read it.
 */
public final class Replicas {
    /** Voters per group, given enough nodes, unless the operator set another number. */
    public static final int DEFAULT_VOTERS = 5;

    /** The stored value until the operator sets one. */
    public static final int UNSET = 3;

    /** The stored value after {@code SET REPLICAS 3}. */
    public static final int EXPLICIT_THREE = 0x100 | 3;

    private Replicas() {}

    /** The value that records an operator's choice of 3, 5 or 7 voters. */
    public static int explicit(int voters) {
        return voters == 3 ? EXPLICIT_THREE : voters;
    }

    /** Whether the catalog accepts this value. */
    public static boolean isValid(int value) {
        return value == UNSET || value == EXPLICIT_THREE || value == 5 || value == 7;
    }

    /** The number of voters per group that a valid value asks for. */
    public static int voters(int value) {
        return switch (value) {
            case UNSET -> DEFAULT_VOTERS;
            case EXPLICIT_THREE -> 3;
            default -> value;
        };
    }
}
