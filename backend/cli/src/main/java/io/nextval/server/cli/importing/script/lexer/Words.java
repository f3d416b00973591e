package io.nextval.server.cli.importing.script.lexer;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The distinct words of a piece of SQL that is not parsed, in lower case. Words in strings and
 * comments count too, since code may be built from strings.
 */
public final class Words {
    private static final int COUNT_MAX = 50_000;
    private static final int CHARS_MAX = 256;

    private final Set<String> all = new HashSet<>();
    private final StringBuilder current = new StringBuilder();

    public static Words of(String text) {
        Words words = new Words();
        words.add(text);
        return words;
    }

    /** The first word of a name; empty if it has none. */
    public static String first(String name) {
        int from = 0;
        while (from < name.length() && !isPart(name.charAt(from))) {
            from++;
        }
        int to = from;
        while (to < name.length() && to - from < CHARS_MAX && isPart(name.charAt(to))) {
            to++;
        }
        return name.substring(from, to).toLowerCase(Locale.ROOT);
    }

    private static boolean isPart(char c) {
        return c == '_' || Character.isLetterOrDigit(c);
    }

    public void add(String text) {
        text.chars().forEach(c -> add((char) c));
        add(' ');
    }

    public void add(char c) {
        if (isPart(c)) {
            if (current.length() < CHARS_MAX) {
                current.append(c);
            }
        } else if (current.length() > 0) {
            if (!isIncomplete()) {
                all.add(current.toString().toLowerCase(Locale.ROOT));
            }
            current.setLength(0);
        }
    }

    public void addAll(Words other) {
        all.addAll(other.all);
    }

    public void remove(String word) {
        all.remove(word);
    }

    /** Whether there were too many to keep. */
    public boolean isIncomplete() {
        return all.size() >= COUNT_MAX;
    }

    public boolean hasAny(Set<String> words) {
        return words.stream().anyMatch(all::contains);
    }

    /** Whether every word of the name is among them. */
    public boolean mention(String name) {
        return all.containsAll(of(name).all);
    }

    public List<String> list() {
        return List.copyOf(all);
    }
}
