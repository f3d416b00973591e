package io.nextval.server.cli.importing;

import io.nextval.server.cli.importing.source.Finding;
import io.nextval.server.cli.importing.source.SourceSequence;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;

/**
 * The result of importing one sequence.
 *
 * @param source its description in the source
 * @param name its name in the cluster
 * @param lastThere the last value that the source issued; null if none or unknown
 * @param valueBefore the cluster's last value before the import; null if the sequence did not exist
 * @param next the cluster's next value after the import, predicted in a dry run; null if unknown
 * @param kind the action taken
 * @param step its increment; null if it could not be read
 * @param detail the reason for a failure, or a remark for the user; may be empty
 */
public record Outcome(
        String source,
        String name,
        @Nullable BigInteger lastThere,
        @Nullable BigInteger valueBefore,
        @Nullable BigInteger next,
        Kind kind,
        @Nullable BigInteger step,
        String detail) {
    /** What was done. */
    public enum Kind {
        CREATED("created"),
        MOVED_ON("moved on"),
        LEFT_ALONE("left alone"),
        WOULD_CREATE("would be created"),
        WOULD_MOVE_ON("would be moved on"),
        FAILED("failed"),
        /** The cluster became unreachable at an earlier sequence. */
        NOT_TRIED("not tried"),
        /** This kind and the next two are about a user, a role or a privilege on a schema. */
        RESTORED("restored"),
        WOULD_RESTORE("would be restored"),
        WITHHELD("not restored");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        boolean isAboutAccess() {
            return this == RESTORED || this == WOULD_RESTORE || this == WITHHELD;
        }

        /** The text that the report shows. */
        public String words() {
            return words;
        }
    }

    static Outcome failed(Finding finding, @Nullable Place place, String detail) {
        return of(finding, place, place == null ? null : place.next(), Kind.FAILED, detail);
    }

    static Outcome of(
            Finding finding,
            @Nullable Place before,
            @Nullable BigInteger next,
            Kind kind,
            String detail) {
        return new Outcome(
                finding.source(),
                finding.name(),
                finding instanceof SourceSequence sequence ? sequence.last() : null,
                before == null ? null : BigInteger.valueOf(before.value()),
                next,
                kind,
                finding instanceof SourceSequence sequence ? sequence.increment() : null,
                detail);
    }

    /** A row without values. */
    static Outcome remark(String source, String name, Kind kind, String detail) {
        return new Outcome(source, name, null, null, null, kind, null, detail);
    }

    /** Returns a copy with one more remark. */
    Outcome with(String more) {
        String both = detail.isEmpty() ? more : detail + "; " + more;
        return new Outcome(source, name, lastThere, valueBefore, next, kind, step, both);
    }

    /** Whether the source has the counter of a column, rather than a named sequence. */
    boolean isColumn() {
        return source.startsWith(Finding.COLUMN);
    }

    /** The action taken, followed by the detail if there is one. */
    public String action() {
        return detail.isEmpty() ? kind.words() : kind.words() + ": " + detail;
    }
}
