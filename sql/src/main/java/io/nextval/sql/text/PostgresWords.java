package io.nextval.sql.text;

import java.util.Set;

/**
 * The words that PostgreSQL 17 does not take for every name unless they are in quotes, by its own
 * list ({@code pg_get_keywords()}). Every other word is a name wherever one can stand.
 */
public final class PostgresWords {
    /** Words that are names after a dot or AS only. */
    private static final Set<String> RESERVED =
            words(
                    """
                    all analyse analyze and any array as asc asymmetric both case cast
                    check collate column constraint create current_catalog current_date
                    current_role current_time current_timestamp current_user default
                    deferrable desc distinct do else end except false fetch for foreign
                    from grant group having in initially intersect into lateral leading
                    limit localtime localtimestamp not null offset on only or order
                    placing primary references returning select session_user some
                    symmetric system_user table then to trailing true union unique user
                    using variadic when where window with
                    """);

    /** Words that may name functions and users too, but not sequences, schemas and columns. */
    private static final Set<String> FUNCTIONS_AND_USERS =
            words(
                    """
                    authorization binary collation concurrently cross current_schema
                    freeze full ilike inner is isnull join left like natural notnull outer
                    overlaps right similar tablesample verbose
                    """);

    /** Words that are labels of columns after AS only. */
    private static final Set<String> NO_BARE_LABELS =
            words(
                    """
                    array as char character create day except fetch filter for from grant
                    group having hour intersect into isnull limit minute month notnull
                    offset on order over overlaps precision returning second to union
                    varying where window with within without year
                    """);

    private PostgresWords() {}

    private static Set<String> words(String words) {
        return Set.of(words.strip().split("\\s+"));
    }

    /** Returns whether a lower-case word may name a sequence, a schema, a table or a column. */
    public static boolean isName(String word) {
        return isUserName(word) && !FUNCTIONS_AND_USERS.contains(word);
    }

    /** Returns whether a lower-case word may name a user. */
    public static boolean isUserName(String word) {
        return !RESERVED.contains(word);
    }

    /** Returns whether a lower-case word may be the label of a column without AS before it. */
    public static boolean isBareLabel(String word) {
        return !NO_BARE_LABELS.contains(word);
    }
}
