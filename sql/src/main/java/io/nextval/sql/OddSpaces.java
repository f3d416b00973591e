package io.nextval.sql;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.text.Scanner;

import java.util.Locale;

/**
 * Explains an error in text that was copied from a web page or a word processor. As in PostgreSQL,
 * a no-break space is a letter of a name, so the error alone shows a text that looks right.
 */
final class OddSpaces {
    private static final char ZERO_WIDTH_SPACE = '\u200B';
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private OddSpaces() {}

    /** Returns the error with another hint if the text has such a space outside quotes. */
    static SqlException explained(SqlException error, String sql) {
        Scanner scanner = new Scanner(sql, 0);
        while (scanner.next()) {
            for (int i = scanner.start();
                    scanner.kind() == Scanner.Kind.WORD && i < scanner.end();
                    i++) {
                char c = sql.charAt(i);
                if (Character.isSpaceChar(c) || c == ZERO_WIDTH_SPACE || c == BYTE_ORDER_MARK) {
                    String hint =
                            String.format(
                                    Locale.ROOT,
                                    "character %d is U+%04X (%s); replace it with an ordinary space",
                                    i + 1,
                                    (int) c,
                                    Character.getName(c).toLowerCase(Locale.ROOT));
                    return new SqlException(
                            error.sqlState(),
                            error.getMessage(),
                            error.detail(),
                            hint,
                            error.position());
                }
            }
        }
        return error;
    }
}
