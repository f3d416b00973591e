package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;

/** Reads the first argument of {@code nextval} and {@code setval}. */
final class SequenceArgument {
    private SequenceArgument() {}

    /**
     * Reads {@code 'public.s'::regclass}, {@code pg_get_serial_sequence('t', 'id')} or MariaDB's
     * {@code `s`}, after the opening parenthesis. The comma or parenthesis after it is read next.
     *
     * @return null if the name is computed
     */
    static @Nullable Counter read(Tokens tokens, Contents contents) throws IOException {
        int depth = tokens.depth();
        while (tokens.accept('(')
                || tokens.accept("CAST")
                || (tokens.acceptName("PG_CATALOG") && tokens.accept('.'))) {
            // These only wrap the name.
        }
        Counter sequence = null;
        if (tokens.acceptName("PG_GET_SERIAL_SEQUENCE")) {
            sequence = ofColumn(tokens, contents);
        } else if (tokens.next() && tokens.kind() == Tokens.Kind.STRING) {
            List<String> name = tokens.nameInText();
            return skipCasts(tokens, depth) && !name.isEmpty() ? contents.counter(name) : null;
        } else if (contents.dialect() != Dialect.POSTGRESQL) {
            List<String> name = tokens.nameHere();
            return skipCasts(tokens, depth) && !name.isEmpty() ? contents.counter(name) : null;
        }
        return skipCasts(tokens, depth) ? sequence : null;
    }

    private static @Nullable Counter ofColumn(Tokens tokens, Contents contents) throws IOException {
        if (!tokens.accept('(') || !tokens.next() || tokens.kind() != Tokens.Kind.STRING) {
            return null;
        }
        List<String> name = tokens.nameInText();
        if (name.isEmpty()
                || !tokens.accept(',')
                || !tokens.next()
                || tokens.kind() != Tokens.Kind.STRING) {
            return null;
        }
        Table table = contents.table(name);
        Column column = table.column(contents.dialect(), tokens.text());
        Counter owned = column.sequenceIn(table);
        if (owned != null) {
            return owned;
        }
        List<String> usual =
                List.of(table.place.schema(), table.place.object() + "_" + column.name + "_seq");
        // For a column that owns no sequence, PostgreSQL returns NULL, and the call moves none.
        return table.defined && table.ordered
                ? new Counter(contents.place(usual), true, contents.dialect())
                : contents.counter(usual);
    }

    /** Moves to the end of an argument; false if there is more than casts and parentheses. */
    static boolean skipCasts(Tokens tokens, int depth) throws IOException {
        boolean plain = true;
        boolean inType = false;
        while (tokens.next() && !tokens.endsItem(depth)) {
            inType |= tokens.isSymbol(':') || tokens.word().equals("AS");
            plain &=
                    tokens.isSymbol(')')
                            || (inType
                                    && (tokens.isName()
                                            || tokens.isSymbol(':')
                                            || tokens.isSymbol('.')));
        }
        tokens.back();
        return plain;
    }
}
