package io.nextval.server.cli.connect;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides what a command may print of a database's URL. Each vendor has its own places for a
 * password, so a part is shown only if it is recognized as a scheme, a host or a database. Of a URL
 * in any other form, only the scheme is shown.
 */
public final class ShownUrl {
    private static final String WORD = "[\\w+-]+:";
    private static final String HOST = "(?:[\\w.-]*(?:\\\\\\w+)?|\\[[\\p{XDigit}:.]+])(?::\\d+)?";
    private static final String HOSTS = HOST + "(?:," + HOST + "){0,63}";
    private static final String NAME = "\\p{L}\\p{N}_.$~/ -";

    /** What may follow a database's name: properties, or nothing. */
    private static final String END = "(?=[?;&]|:\\w+=|$)";

    /** Each form matches a prefix. Its groups are the scheme, a login, and the address. */
    private static final List<Pattern> FORMS =
            List.of(
                    // jdbc:postgresql://user:password@host:5432/database
                    form(
                            "jdbc:(?:" + WORD + "){1,3}//|" + WORD + "//",
                            "(?:[^/?;&=]*@)?",
                            HOSTS + "(?=[/?;&]|$)(?:/[" + NAME + "]*" + END + ")?"),
                    // jdbc:oracle:thin:user/password@//host:1521/service
                    form(
                            "jdbc:(?:" + WORD + "){0,2}oracle:(?:thin|oci8?):",
                            "[^=]*@",
                            "(?:(?:tcps?:)?//)?" + HOSTS + "(?:[:/][\\w.$-]+){0,2}(?=\\?|$)"),
                    // jdbc:sqlite:/var/shop.db
                    form(
                            "jdbc:(?:sqlite|duckdb|h2|hsqldb|derby|postgresql|nextval:mem|nextval:embedded):",
                            "",
                            "(?![^?;]*//)[:\\\\" + NAME + "]*(?=[?;]|$)"),
                    // host:7650/schema, or a path
                    form(
                            "",
                            "",
                            "(?:" + HOSTS + "(?:/[" + NAME + "]*)?|[" + NAME + "]*)(?=\\?|$)"));

    private static final Pattern SCHEME = Pattern.compile("jdbc:" + WORD + "|" + WORD + "//");

    /** The value of a property ends only where the next property begins. */
    private static final String VALUE = "=(.*?)(?=[;&][\\w.]+=|$)";

    private static final Pattern SECRET =
            Pattern.compile("(?is)(?:pass|pwd|secret|token)[\\w.]*" + VALUE);

    private static final Pattern CREDENTIAL =
            Pattern.compile("(?is)(?:user|uid|pass|pwd|secret|token)[\\w.]*" + VALUE);

    private static final String LETTER = "[\\p{L}\\p{N}]";
    private static final Pattern LETTERS = Pattern.compile(LETTER + "+");

    private final String url;
    private final String shown;

    /** The parts of the URL that may be, or contain, a password. */
    private final List<String> secrets = new ArrayList<>();

    private ShownUrl(String url) {
        this.url = url;
        SECRET.matcher(url).results().forEach(found -> secrets.add(found.group(1)));
        for (Pattern form : FORMS) {
            Matcher parts = form.matcher(url);
            if (parts.lookingAt() && !mayEndLogin(url.substring(parts.end()))) {
                secrets.add(parts.group(2).replaceFirst("^[^:/]*[:/]", "").replaceFirst("@$", ""));
                shown = parts.group(1) + parts.group(3);
                return;
            }
        }
        Matcher scheme = SCHEME.matcher(url);
        String start = scheme.lookingAt() ? scheme.group() : "";
        secrets.add(url.substring(start.length()));
        shown = start + "…";
    }

    private static Pattern form(String scheme, String login, String address) {
        return Pattern.compile("(" + scheme + ")(" + login + ")(" + address + ")");
    }

    /** Whether a later {@code @} suggests that the supposed address is a part of a password. */
    private static boolean mayEndLogin(String rest) {
        return CREDENTIAL.matcher(rest).replaceAll("").contains("@");
    }

    /** Returns the part of a URL that may be printed. The text need not be a valid URL. */
    public static String of(String url) {
        return new ShownUrl(url).shown;
    }

    /** As {@link #of}, for an argument that may also be a file's name, which is shown whole. */
    public static String orPath(String argument) {
        return mayHoldPassword(argument) ? of(argument) : argument;
    }

    /** Whether an argument of a command looks like a URL or a connection string. */
    public static boolean mayHoldPassword(String argument) {
        return argument.contains("jdbc:")
                || argument.contains("://")
                || argument.contains("@")
                || SECRET.matcher(argument).find();
    }

    /**
     * Returns a text, such as a driver's message, with the URL shortened. A driver may quote a
     * piece of a password that it has misread, so each word of a password is masked too.
     */
    public static String redact(String text, String url) {
        return url.isEmpty() ? text : new ShownUrl(url).redact(text);
    }

    private String redact(String text) {
        List<String> words = new ArrayList<>(secrets);
        for (String secret : secrets) {
            LETTERS.matcher(secret).results().forEach(word -> words.add(word.group()));
        }
        words.removeIf(String::isEmpty);
        words.sort(Comparator.comparingInt(String::length).reversed());
        List<String> pieces = new ArrayList<>();
        for (String piece : text.split(Pattern.quote(url), -1)) {
            String masked = piece;
            for (String word : words) {
                String alone = "(?<!" + LETTER + ")" + Pattern.quote(word) + "(?!" + LETTER + ")";
                masked = masked.replaceAll(alone, "***");
            }
            pieces.add(masked);
        }
        return String.join(shown, pieces);
    }
}
