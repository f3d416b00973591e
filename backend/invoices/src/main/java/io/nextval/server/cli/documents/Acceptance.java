package io.nextval.server.cli.documents;

import java.util.Set;

/**
 * The user's decision to continue despite a doubt.
 *
 * @param subject that of a {@link Doubt}; empty for all doubts of this kind in the sequence
 */
public record Acceptance(Doubt.Kind kind, String subject) {

    public static boolean covers(Set<Acceptance> accepted, Doubt doubt) {
        return accepted.contains(new Acceptance(doubt.kind(), ""))
                || accepted.contains(new Acceptance(doubt.kind(), doubt.subject()));
    }
}
