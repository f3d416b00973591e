package io.nextval.server.cli.documents;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A reason to distrust the documents of a counter. Unlike a conflict, the user can accept it.
 *
 * @param subject what the doubt is about, as {@code --accept} names it: a counter such as {@code
 *     acme/2026}, a series, or {@link #SOURCES}. Empty for the whole sequence
 * @param text names the counter, and what was found
 */
public record Doubt(Kind kind, String subject, String text) {

    /** The subject of a doubt about a file or a query. No counter has this name. */
    public static final String SOURCES = "+sources";

    /** A doubt whose subject is added by {@link #about}. */
    public Doubt(Kind kind, String text) {
        this(kind, "", text);
    }

    public Doubt about(String counter) {
        return new Doubt(kind, counter, text);
    }

    /** A series as part of a subject. It has no separator, and needs no quotes in a shell. */
    public static String escaped(String series) {
        return URLEncoder.encode(series, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }

    /** The values of {@code --accept}. */
    public enum Kind {
        SIMILAR(
                "A new series looks like another one",
                "a spreadsheet or the database has changed its zeros, capitals or spaces",
                "they are different series"),
        MISSING(
                "Documents are missing, so newer ones may be missing too",
                "the export is old, truncated or filtered, a database was left out, or a series is spelled differently",
                "these numbers were never stored (rolled back, or cached and unused), or their documents were deleted"),
        AHEAD(
                "A document lies far ahead of the others, or before START",
                "the row is a total, its number, series or date is wrong, or the documents before it are missing",
                "the counter did jump, or an earlier system issued that number"),
        DATES(
                "Documents have other dates than their numbers, so a newer one may be counted in the wrong period",
                "the column has another date, such as the due date, or another time zone",
                "each date lies in the period of its number");

        public final String heading;
        public final String likelyCause;
        public final String acceptableIf;

        Kind(String heading, String likelyCause, String acceptableIf) {
            this.heading = heading;
            this.likelyCause = likelyCause;
            this.acceptableIf = acceptableIf;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
