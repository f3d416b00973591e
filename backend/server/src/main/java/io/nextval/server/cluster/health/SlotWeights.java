package io.nextval.server.cluster.health;

import io.nextval.server.state.value.Slots;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/** The load of each slot. Immutable. */
public final class SlotWeights {
    /** Every slot weighs nothing. */
    public static final SlotWeights NONE = new SlotWeights(slot -> 0);

    private final double[] bySlot = new double[Slots.COUNT];
    private final double total;

    public SlotWeights(IntToDoubleFunction weights) {
        Arrays.setAll(bySlot, weights);
        total = Arrays.stream(bySlot).sum();
    }

    public double of(int slot) {
        return bySlot[slot];
    }

    /** The sum over a run of slots, both ends included. */
    public double of(int firstSlot, int lastSlot) {
        return Arrays.stream(bySlot, firstSlot, lastSlot + 1).sum();
    }

    public double total() {
        return total;
    }
}
