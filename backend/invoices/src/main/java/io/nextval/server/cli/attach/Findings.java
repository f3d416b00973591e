package io.nextval.server.cli.attach;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Collects the problems that {@code nextval attach} has found, and its notes. The command prints
 * them last, and the problems decide whether it may change anything. One thread.
 */
final class Findings {
    /** Each keeps the command from changing anything, and makes the exit code 1. */
    final Set<String> harms = new LinkedHashSet<>();

    /**
     * These act like {@link #harms}, but do not stop a switch to keys, because that table is
     * already being numbered.
     */
    final Set<String> doubts = new LinkedHashSet<>();

    /** The limits of the set-up, and what the user has accepted. */
    final Set<String> notes = new LinkedHashSet<>();

    /** Whether the user has made the guard strict, because no index can keep the numbers unique. */
    boolean acceptsNoIndex;

    /** Whether the run may change anything. */
    boolean allow(boolean isSwitch) {
        return harms.isEmpty() && (isSwitch || doubts.isEmpty());
    }

    /** Adds a finding to the harms or the doubts, or to the notes if its option was given. */
    void add(Set<String> kind, String finding, boolean isAccepted, String option) {
        (isAccepted ? notes : kind)
                .add(isAccepted ? finding : finding + ". To accept this, add " + option);
    }

    /** Adds a finding about a constraint or an index, which the user accepts by its name. */
    void addOfConstraint(Set<String> kind, String finding, String name, Request.Accepted accepted) {
        String word = name.matches("[\\w.]+") ? name : "'" + name.replace("'", "'\\''") + "'";
        add(kind, finding, accepted.constraints().contains(name), "--accept-constraint " + word);
    }

    /** Adds the findings of one table, each after a prefix. */
    void addAll(String prefix, Findings other) {
        other.harms.forEach(harm -> harms.add(prefix + harm));
        other.doubts.forEach(doubt -> doubts.add(prefix + doubt));
        other.notes.forEach(note -> notes.add(prefix + note));
    }
}
