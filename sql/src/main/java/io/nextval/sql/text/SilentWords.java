package io.nextval.sql.text;

import io.nextval.sql.model.Identifier;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Words of PostgreSQL's queries that say no more than what is the case anyhow, and that the
 * generated parser does not know: they become spaces.
 *
 * <pre>
 * OPERATOR(pg_catalog.~)      the operator itself
 * OPERATOR(pg_catalog.~~)     LIKE
 * COLLATE "C"                 the order that texts have
 * LATERAL f(…)                what a function after FROM is
 * </pre>
 */
final class SilentWords {
    private static final Set<String> WORDS = Set.of("operator", "collate", "lateral");

    private static final Set<String> COLLATIONS =
            Set.of("\"C\"", "\"POSIX\"", "\"default\"", "default", "\"ucs_basic\"", "ucs_basic");

    private static final String SYSTEM_SCHEMA = "pg_catalog";
    private static final String LIKE = "LIKE";

    private final char[] clean;
    private final List<Piece> pieces = new ArrayList<>();

    private record Piece(String text, int start, int end) {}

    private SilentWords(String sql, char[] clean) {
        this.clean = clean;
        Scanner scanner = new Scanner(sql, 0);
        while (scanner.next()) {
            if (scanner.kind() != Scanner.Kind.SPACE && scanner.kind() != Scanner.Kind.COMMENT) {
                String text = scanner.piece();
                boolean word = scanner.kind() == Scanner.Kind.WORD;
                pieces.add(
                        new Piece(
                                word ? Identifier.fold(text) : text,
                                scanner.start(),
                                scanner.end()));
            }
        }
    }

    /** Changes {@code clean}, a copy of the text. */
    static void blank(String sql, char[] clean) {
        String lower = sql.toLowerCase(Locale.ROOT);
        if (WORDS.stream().anyMatch(lower::contains)) {
            new SilentWords(sql, clean).blank();
        }
    }

    private void blank() {
        for (int i = 0; i < pieces.size(); i++) {
            switch (text(i)) {
                case "operator" -> operator(i);
                case "collate" -> {
                    int name = isSchema(i + 1) ? i + 3 : i + 1;
                    if (COLLATIONS.contains(text(name))) {
                        blank(i, name);
                    }
                }
                case "lateral" -> {
                    int name = isSchema(i + 1) ? i + 3 : i + 1;
                    if (!text(name).equals("table") && text(name + 1).equals("(")) {
                        blank(i, i);
                    }
                }
                default -> {}
            }
        }
    }

    private void operator(int word) {
        int first = isSchema(word + 2) ? word + 4 : word + 2;
        int close = first;
        while (close < pieces.size() && isOperator(text(close))) {
            close++;
        }
        if (text(word + 1).equals("(") && close > first && text(close).equals(")")) {
            blank(word, first - 1);
            blank(close, close);
            if (close == first + 2 && text(first).equals("~") && text(first + 1).equals("~")) {
                blank(first, close);
                LIKE.getChars(0, LIKE.length(), clean, pieces.get(word).start());
            }
        }
    }

    private static boolean isOperator(String text) {
        return text.length() == 1 && "+-*/<>=~!@#%^&|".contains(text);
    }

    private boolean isSchema(int i) {
        return text(i).equals(SYSTEM_SCHEMA) && text(i + 1).equals(".");
    }

    private String text(int i) {
        return i < pieces.size() ? pieces.get(i).text() : "";
    }

    private void blank(int from, int to) {
        for (int i = pieces.get(from).start(); i < pieces.get(to).end(); i++) {
            clean[i] = clean[i] == '\n' || clean[i] == '\r' ? clean[i] : ' ';
        }
    }
}
