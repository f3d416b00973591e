package io.nextval.server.cli.attach;

import java.util.LinkedHashSet;
import java.util.Set;

/** What a run has to say beside its statements. One thread. */
final class Findings {
    /** Each needs the user's attention, and makes the exit code 1. */
    final Set<String> doubts = new LinkedHashSet<>();

    /** The limits of the set-up, and what the user has accepted. */
    final Set<String> notes = new LinkedHashSet<>();
}
