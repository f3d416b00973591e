package io.nextval.sql.reading.term;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.text.KeywordNames;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlIdentifier;

import java.util.ArrayList;
import java.util.List;

/** Converts the tree's identifiers to folded and validated names, with at most a schema. */
public final class NameReader {
    private static final String DOTS =
            "write schema.name; put a name that contains dots in double quotes";

    private final SourceText source;

    public NameReader(SourceText source) {
        this.source = source;
    }

    /** Returns an identifier's parts, folded unless quoted, each within the limit. */
    public List<String> parts(SqlIdentifier identifier) throws SqlException {
        List<String> parts = new ArrayList<>(identifier.names.size());
        for (int i = 0; i < identifier.names.size(); i++) {
            parts.add(part(identifier, i));
        }
        return parts;
    }

    /** Returns one part of an identifier, folded unless quoted, within the limit. */
    public String part(SqlIdentifier identifier, int part) throws SqlException {
        String name = identifier.names.get(part);
        int position = position(identifier, part);
        if (name.isEmpty()) {
            throw Errors.syntaxAt("*", "expected a name", position);
        }
        boolean quoted = isQuoted(identifier, part);
        if (!quoted && name.charAt(0) == '$') {
            throw Errors.syntaxAt(name, "a parameter is written ?", position);
        }
        String written = KeywordNames.isMarked(name) ? source.wordAt(position - 1, name) : name;
        return Identifier.checkLength(quoted ? name : Identifier.fold(written), position);
    }

    public String simple(SqlIdentifier identifier) throws SqlException {
        List<String> parts = parts(identifier);
        if (parts.size() != 1) {
            throw tooManyParts("qualified", parts, position(identifier, 0));
        }
        return parts.get(0);
    }

    /** Returns the sequence name that an identifier denotes. */
    public QualifiedName qualified(SqlIdentifier identifier) throws SqlException {
        return qualified(parts(identifier), position(identifier, 0));
    }

    /** Parses a sequence name from the string in {@code nextval('…')}. */
    public static QualifiedName fromString(String text, int position) throws SqlException {
        List<String> parts = NameString.parts(text, position);
        for (String part : parts) {
            Identifier.checkLength(part, position);
        }
        if (parts.size() > 3) {
            throw tooManyParts("relation", parts, position);
        }
        return qualified(parts, position);
    }

    /** Returns the name of a sequence of its parts, at least one. */
    public static QualifiedName qualified(List<String> parts, int position) throws SqlException {
        return switch (parts.size()) {
            case 1 -> new QualifiedName(null, parts.get(0));
            case 2 -> new QualifiedName(parts.get(0), parts.get(1));
            case 3 ->
                    throw Errors.error(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "cross-database references are not supported: \""
                                    + Errors.shorten(String.join(".", parts))
                                    + '"',
                            DOTS,
                            position);
            default -> throw tooManyParts("qualified", parts, position);
        };
    }

    /** PostgreSQL's words differ: a relation name in a string, a qualified name elsewhere. */
    private static SqlException tooManyParts(String kind, List<String> parts, int position) {
        return Errors.error(
                SqlState.SYNTAX_ERROR,
                "improper "
                        + kind
                        + " name (too many dotted names): "
                        + Errors.shorten(String.join(".", parts)),
                DOTS,
                position);
    }

    /** Unlike Calcite's own method, this holds for a name of one part too. */
    public static boolean isQuoted(SqlIdentifier identifier, int part) {
        return identifier.getComponentParserPosition(part).isQuoted();
    }

    private int position(SqlIdentifier identifier, int part) {
        return Positions.of(identifier.getComponentParserPosition(part), source);
    }
}
