package io.nextval.server.query;

import io.nextval.sql.model.QualifiedName;

import java.util.Locale;

/** Builds the hint that suggests a sequence for an unknown name. Stateless. */
public final class SimilarName {
    private SimilarName() {}

    /**
     * Asks whether the sequence was meant, as it is written in SQL, and tells how names get their
     * case if that is all that differs.
     *
     * @param asked the name that does not exist, without its schema
     */
    public static String hint(QualifiedName meant, String asked) {
        String question = "did you mean " + meant.toSql() + "?";
        if (!meant.name().equalsIgnoreCase(asked)) {
            return question;
        }
        return question
                + (asked.equals(asked.toLowerCase(Locale.ROOT))
                        ? " Unquoted names are folded to lower case."
                        : " Quoted names are case-sensitive.");
    }
}
