package io.nextval.jdbc.connection;

import io.nextval.client.ClientException;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.text.SqlText;
import io.nextval.routing.text.Token;
import io.nextval.routing.text.Vendor;
import io.nextval.wire.program.NameArgument;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds the position and the written name to the error for a missing sequence. The server does not
 * have the statement's text; it qualifies the name with its schema, unless that is {@code public}.
 */
public final class NamePositions {
    private static final Pattern MISSING =
            Pattern.compile("(\\w+ \")(.*)(\" does not exist)", Pattern.DOTALL);

    /** PostgreSQL reports a position only for these statements. */
    private static final Pattern SELECT =
            Pattern.compile(
                    "\\s*(select|values|call)\\b.*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** One part of a name in a string: quoted (group 1) or not (group 2), then a dot or the end. */
    private static final Pattern PART =
            Pattern.compile("\\s*+(?>\"((?:[^\"]|\"\")*+)\"?|([^.\\s]*))\\s*+(?:\\.|\\z)");

    private static final String PUBLIC = "public";

    /** A name as the text has it, without quotes; the 1-based position, 0 for a parameter's. */
    record Mention(String written, int position) {}

    private NamePositions() {}

    /** The error with the name as it was written, and with the place, if the text has it. */
    public static ClientException placed(ClientException e, PreparedProgram program) {
        return placed(e, program.schema(), program.sql(), program.names());
    }

    static ClientException placed(
            ClientException e, String sessionSchema, String sql, List<NameArgument> names) {
        if (e.position() != 0
                || !e.sqlState().equals(Errors.UNDEFINED)
                || !SELECT.matcher(sql).matches()) {
            return e;
        }
        Matcher missing = MISSING.matcher(String.valueOf(e.getMessage()));
        if (!missing.matches()) {
            return e;
        }
        Mention mention = find(sql, names, sessionSchema, missing.group(2));
        return mention == null
                ? e
                : e.at(missing.group(1) + mention.written + missing.group(3), mention.position);
    }

    /** The first mention of the sequence that a message shows so; null if there is none. */
    static @Nullable Mention find(
            String sql, List<NameArgument> names, String sessionSchema, String shown) {
        SqlText text = new SqlText(sql, Vendor.NEXTVAL);
        for (int at = 0; at < text.size(); at++) {
            int start = text.start(at);
            List<String> parts = new ArrayList<>();
            if (text.is(at, Token.Kind.STRING)) {
                parts = nameIn(text.literal(at).value());
            } else if (text.isIdentifier(at)) {
                parts.add(identifier(sql, text, at));
                while (text.isSymbol(at + 1, ".") && text.isIdentifier(at + 2)) {
                    at += 2;
                    parts.add(identifier(sql, text, at));
                }
            }
            String written = written(parts, sessionSchema, shown);
            if (written != null) {
                return new Mention(written, start + 1);
            }
        }
        for (NameArgument name : names) {
            String written = written(nameIn(name.text()), sessionSchema, shown);
            if (written != null) {
                return new Mention(written, 0);
            }
        }
        return null;
    }

    /** A sequence name in backticks is case-insensitive. */
    private static String identifier(String sql, SqlText text, int at) {
        String name = text.identifier(at);
        return sql.charAt(text.start(at)) == '`' ? name.toLowerCase(Locale.ROOT) : name;
    }

    /** A schema may stand before the name, and Oracle's function after it. */
    private static @Nullable String written(
            List<String> parts, String sessionSchema, String shown) {
        int last = parts.size() - 1;
        if (last > 0 && (parts.get(last).equals("nextval") || parts.get(last).equals("currval"))) {
            last--;
        }
        if (last < 0) {
            return null;
        }
        String name = parts.get(last);
        String schema = last == 0 ? sessionSchema : parts.get(last - 1);
        String written = last == 0 ? name : schema + '.' + name;
        String full = schema.equals(PUBLIC) ? name : schema + '.' + name;
        return shown.equals(written) || shown.equals(full) ? written : null;
    }

    /** Returns the case-folded parts of the name in a string; empty if it is not a name. */
    private static List<String> nameIn(String content) {
        List<String> parts = new ArrayList<>();
        Matcher part = PART.matcher(content);
        for (int at = 0; at < content.length(); at = part.end()) {
            if (!part.region(at, content.length()).lookingAt()) {
                return List.of();
            }
            String quoted = part.group(1);
            parts.add(
                    quoted == null
                            ? part.group(2).toLowerCase(Locale.ROOT)
                            : quoted.replace("\"\"", "\""));
        }
        return parts;
    }
}
