package io.nextval.server.cli.importing.script.lexer;

import io.nextval.server.text.UnreadableTextException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The pieces that statements are made of: keywords, names, numbers and lists. */
public final class Tokens extends ScriptLexer {
    /** A statement has something else where a name belongs; the message shows what. */
    public static final class NameExpected extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NameExpected(String found) {
            super(found, null, false, false);
        }
    }

    private final Dialect dialect;
    private final String file;

    /** Whether the last name that was read ended without a part. */
    private boolean incomplete;

    public Tokens(Characters in, Dialect dialect, String file) {
        super(in, dialect, file);
        this.dialect = dialect;
        this.file = file;
    }

    /** Parses the current string as a qualified name, such as {@code 'public.orders'}. */
    public List<String> nameInText() throws IOException {
        return inText().name();
    }

    /** Tokenises the current string. */
    public Tokens inText() {
        Tokens tokens =
                new Tokens(
                        new Characters(new StringReader(text()), KEPT_CHARS, line().number()),
                        dialect,
                        file);
        tokens.withinStatement();
        return tokens;
    }

    public void skipStatement() throws IOException {
        while (next()) {
            // Discard the token.
        }
    }

    /** Moves to the comma or parenthesis that ends the current item of a list. */
    public void skipItem(int listDepth) throws IOException {
        while (next() && !endsItem(listDepth)) {
            // Discard the token.
        }
    }

    /** Skips parentheses, if they come next. */
    public void skipParentheses() throws IOException {
        if (accept('(')) {
            int inside = depth();
            while (next() && depth() >= inside) {
                // Discard the token.
            }
        }
    }

    /** Skips the rest of the statement, and returns its words. */
    public Words restAsWords() throws IOException {
        Words words = record();
        skipStatement();
        stopRecording();
        if (hasReadOn()) {
            words.remove(text().toLowerCase(Locale.ROOT));
        }
        return words;
    }

    public boolean isNext(char symbol) throws IOException {
        boolean is = next() && isSymbol(symbol);
        back();
        return is;
    }

    public boolean isNextOf(Set<String> words) throws IOException {
        boolean is = next() && words.contains(word());
        back();
        return is;
    }

    /** Consumes IF EXISTS or IF NOT EXISTS if it comes next. */
    public boolean acceptIfExists() throws IOException {
        if (!accept("IF")) {
            return false;
        }
        accept("NOT");
        return accept("EXISTS");
    }

    /** Consumes the next token if it is this word. */
    public boolean accept(String word) throws IOException {
        if (next() && word().equals(word)) {
            return true;
        }
        back();
        return false;
    }

    /** Consumes the next token if it is this name, quoted or not. A quoted keyword is a name. */
    public boolean acceptName(String name) throws IOException {
        if (next() && identifier().equals(name)) {
            return true;
        }
        back();
        return false;
    }

    public boolean isNextName(Set<String> names) throws IOException {
        boolean is = next() && names.contains(identifier());
        back();
        return is;
    }

    /** Consumes the next token if it is this symbol. */
    public boolean accept(char symbol) throws IOException {
        if (next() && isSymbol(symbol)) {
            return true;
        }
        back();
        return false;
    }

    /** Reads an integer with an optional sign; null if none comes next. */
    public @Nullable BigInteger number() throws IOException {
        accept('=');
        boolean negative = accept('-');
        accept('+');
        next();
        String digits = text().replaceFirst("\\.0*$", "");
        if ((kind() == Kind.WORD || kind() == Kind.STRING) && digits.matches("-?[0-9]{1,60}")) {
            BigInteger number = new BigInteger(digits);
            boolean computed =
                    next() && kind() == Kind.SYMBOL && "+-*/%|&^<".indexOf(view().charAt(0)) >= 0;
            back();
            return computed ? null : negative ? number.negate() : number;
        }
        back();
        return null;
    }

    /** Reads a qualified name, folded as the source database folds it. */
    public List<String> name() throws IOException {
        next();
        return nameHere();
    }

    /**
     * Reads a qualified name that the statement requires.
     *
     * @throws NameExpected if there is none
     * @throws UnreadableTextException if a variable of a console or a template stands for it
     */
    public List<String> requiredName() throws IOException {
        List<String> name = name();
        String joined = String.join(".", name);
        if (joined.contains("${") || joined.contains("$(") || joined.contains("{{")) {
            throw placeholder(joined);
        } else if (kind() == Kind.SYMBOL
                && (view().charAt(0) == '&'
                        || (incomplete && ":%<?{".indexOf(view().charAt(0)) >= 0))) {
            throw placeholder(text() + ahead());
        } else if (incomplete || name.get(name.size() - 1).isEmpty()) {
            throw new NameExpected(shown());
        }
        return name;
    }

    /** The parts of the name that begins with this token. */
    public List<String> nameHere() throws IOException {
        incomplete = false;
        List<String> parts = new ArrayList<>();
        while (kind() == Kind.WORD || kind() == Kind.NAME) {
            parts.add(dialect.name(text(), kind() == Kind.NAME));
            if (!accept('.')) {
                return parts;
            }
            next();
        }
        back();
        incomplete = true;
        return parts;
    }
}
