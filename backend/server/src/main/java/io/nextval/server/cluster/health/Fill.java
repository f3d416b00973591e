package io.nextval.server.cluster.health;

import io.nextval.server.state.memory.GroupLimit;

/**
 * How close a group is to the nearest of its fixed limits.
 *
 * @param bySlot the share of that limit in each slot. It is measured only by the catalog's leader,
 *     and only in a group that {@linkplain #isHigh is close}
 */
public record Fill(GroupLimit.Use use, SlotWeights bySlot) {
    /** The fill of an empty group. */
    public static final Fill NONE = new Fill(GroupLimit.Use.NONE, SlotWeights.NONE);

    /** Leaves time to move the slots while an import fills the group. */
    private static final double HIGH = 0.5;

    /** Whether the group should give some of its data away. */
    public boolean isHigh() {
        return use.share() >= HIGH;
    }
}
