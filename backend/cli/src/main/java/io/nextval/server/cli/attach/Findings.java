package io.nextval.server.cli.attach;

import java.util.LinkedHashSet;
import java.util.Set;

/** What a run has to say beside its statements. One thread. */
final class Findings {
    /** Each keeps the command from changing anything, and makes the exit code 1. */
    final Set<String> harms = new LinkedHashSet<>();

    /** Each needs the user's attention, and makes the exit code 1. */
    final Set<String> doubts = new LinkedHashSet<>();

    /** The limits of the set-up, and what the user has accepted. */
    final Set<String> notes = new LinkedHashSet<>();

    /** Adds the findings of one table, each after a prefix. */
    void addAll(String prefix, Findings other) {
        other.harms.forEach(harm -> harms.add(prefix + harm));
        other.doubts.forEach(doubt -> doubts.add(prefix + doubt));
        other.notes.forEach(note -> notes.add(prefix + note));
    }
}
