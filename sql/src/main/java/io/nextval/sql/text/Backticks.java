package io.nextval.sql.text;

import io.nextval.sql.model.Identifier;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/**
 * Names in MariaDB's backticks. They are as those in double quotes, but in MariaDB {@code `A`} and
 * {@code A} are one name, and its tools write names so whether they need it or not.
 */
final class Backticks {
    /** Words before a label, a user or a schema, whose names stay as they are written. */
    private static final Set<String> BEFORE_OTHERS = Set.of("as", "to", "user", "role", "schema");

    private Backticks() {}

    /**
     * Returns the text with the sequences' names in lower case, or null if that changes nothing.
     */
    static @Nullable String folded(String sql) {
        StringBuilder folded = new StringBuilder(sql);
        Scanner scanner = new Scanner(sql, 0);
        String before = "";
        while (scanner.next()) {
            if (scanner.kind() == Scanner.Kind.SPACE || scanner.kind() == Scanner.Kind.COMMENT) {
                continue;
            }
            boolean schema = scanner.end() < sql.length() && sql.charAt(scanner.end()) == '.';
            if (sql.charAt(scanner.start()) == '`' && !schema && !BEFORE_OTHERS.contains(before)) {
                folded.replace(scanner.start(), scanner.end(), Identifier.fold(scanner.piece()));
            }
            String word = Identifier.fold(scanner.piece());
            // A sequence's name follows RENAME TO, and a user's name follows every other TO.
            before = before.equals("rename") && word.equals("to") ? before : word;
        }
        return folded.compareTo(new StringBuilder(sql)) == 0 ? null : folded.toString();
    }
}
