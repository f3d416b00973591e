package io.nextval.server.cluster.planner;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cluster.health.SlotWeights;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The {@code name=value} words of a {@link Transcript}. A name alone means {@code name=yes}. */
final class TranscriptAttributes {
    private final Map<String, String> values = new HashMap<>();

    /**
     * @param defaults a line for each valid name: {@code name=default}, and then any description
     */
    TranscriptAttributes(String defaults) {
        defaults.lines()
                .map(line -> line.split("[= ]", 3))
                .forEach(parts -> values.put(parts[0], parts[1]));
    }

    void set(List<String> words) {
        for (String word : words) {
            String[] parts = word.split("=", 2);
            set(parts[0], parts.length == 1 ? "yes" : parts[1]);
        }
    }

    void set(String name, String value) {
        if (values.replace(name, value) == null) {
            throw new IllegalArgumentException("unknown attribute " + name);
        }
    }

    String text(String name) {
        return requireNonNull(values.get(name), name);
    }

    boolean is(String name) {
        return switch (text(name)) {
            case "yes" -> true;
            case "no" -> false;
            default -> throw new IllegalArgumentException(name + " must be yes or no");
        };
    }

    int number(String name) {
        return Integer.parseInt(text(name));
    }

    List<String> list(String name) {
        return text(name).isEmpty() ? List.of() : List.of(text(name).split(",", -1));
    }

    /** Reads {@code slot:weight,…}. */
    SlotWeights weights(String name) {
        Map<Integer, Double> bySlot = new HashMap<>();
        for (String entry : list(name)) {
            String[] parts = entry.split(":", 2);
            bySlot.put(Integer.valueOf(parts[0]), Double.valueOf(parts[1]));
        }
        return bySlot.isEmpty()
                ? SlotWeights.NONE
                : new SlotWeights(slot -> bySlot.getOrDefault(slot, 0.0));
    }
}
