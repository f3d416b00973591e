package io.nextval.routing.url;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The patterns of global sequence names, such as {@code orders,invoice_*,shop.*}.
 *
 * <p>Matching ignores case, because users omit the quotes in this list. The cluster receives the
 * name as the statement spells it. An unqualified pattern matches in any schema of the database and
 * maps to {@code nextval.schema}. A qualified pattern matches in its schema only and maps to the
 * same schema in the cluster.
 */
public final class ListedNames {
    private record Pattern(@Nullable String schema, String name) {
        boolean isAll() {
            return schema == null && name.equals("*");
        }
    }

    private final List<Pattern> patterns;
    private final String clusterSchema;
    private final String currentSchema;
    private final boolean hasSchemas;

    private ListedNames(List<Pattern> patterns, String clusterSchema, String currentSchema) {
        this.patterns = patterns;
        this.clusterSchema = clusterSchema;
        this.currentSchema = currentSchema;
        this.hasSchemas = patterns.stream().anyMatch(pattern -> pattern.schema != null);
    }

    /**
     * Parses a list of patterns.
     *
     * @throws IllegalArgumentException if the list is malformed
     */
    public static ListedNames parse(String list, String clusterSchema) {
        List<Pattern> qualified = new ArrayList<>();
        List<Pattern> plain = new ArrayList<>();
        for (List<String> parts : new ListReader(list).items()) {
            if (parts.size() == 2) {
                qualified.add(new Pattern(parts.get(0), parts.get(1)));
            } else {
                plain.add(new Pattern(null, parts.get(0)));
            }
        }
        qualified.addAll(plain);
        return new ListedNames(qualified, clusterSchema, clusterSchema);
    }

    /** Returns this list for a session with the given current schema; {@code *} means any. */
    public ListedNames in(String schema) {
        return new ListedNames(patterns, clusterSchema, schema);
    }

    /** Returns the entries that have no wildcard in the sequence's name. */
    public ListedNames withoutWildcards() {
        List<Pattern> exact = patterns.stream().filter(each -> !each.name.contains("*")).toList();
        return new ListedNames(exact, clusterSchema, currentSchema);
    }

    public boolean hasSchemas() {
        return hasSchemas;
    }

    /** Returns the cluster schema to which unqualified patterns map. */
    public String clusterSchema() {
        return clusterSchema;
    }

    /** Resolves a name to a global sequence; returns null for a local one. */
    public @Nullable GlobalName find(@Nullable String qualifier, String name) {
        for (Pattern pattern : patterns) {
            if (!matches(pattern.name, name)) {
                continue;
            }
            if (pattern.schema == null) {
                return new GlobalName(clusterSchema, name);
            }
            String schema = qualifier == null ? clusterSchema : qualifier;
            if (matches(pattern.schema, schema)) {
                return new GlobalName(schema, name);
            }
            if (qualifier == null && overlaps(lower(pattern.schema), lower(currentSchema))) {
                return new GlobalName(currentSchema, name);
            }
        }
        return null;
    }

    /**
     * Returns whether a partly known name may be listed. A {@code *} marks an unknown part, which
     * is assumed to contain no dot if it follows a known prefix.
     */
    public boolean mayBe(String text) {
        StringBuilder plain = new StringBuilder();
        for (char c : lower(text).toCharArray()) {
            if ("\"`[] ".indexOf(c) < 0) {
                plain.append(c);
            }
        }
        String known = plain.toString();
        int dot = known.lastIndexOf('.');
        String name = known.substring(dot + 1);
        List<String> schemas =
                dot >= 0
                        ? List.of(known.substring(known.lastIndexOf('.', dot - 1) + 1, dot))
                        : known.startsWith("*")
                                ? List.of("*")
                                : List.of(lower(clusterSchema), lower(currentSchema));
        return patterns.stream()
                .anyMatch(
                        pattern ->
                                overlaps(name, lower(pattern.name))
                                        && (pattern.schema == null
                                                || overlapsAny(schemas, lower(pattern.schema))));
    }

    private static boolean overlapsAny(List<String> schemas, String pattern) {
        return schemas.stream().anyMatch(schema -> overlaps(schema, pattern));
    }

    /**
     * Returns the listed names in lower case, as patterns for SQL's LIKE with {@code !} as its
     * escape.
     */
    public List<String> likePatterns() {
        return patterns.stream()
                .map(pattern -> lower(pattern.name).replaceAll("[!%_]", "!$0").replace('*', '%'))
                .distinct()
                .toList();
    }

    /** Returns whether some name matches both patterns. */
    private static boolean overlaps(String a, String b) {
        boolean[] row = new boolean[b.length() + 1]; // row[j]: the suffixes at i and j overlap
        for (int i = a.length(); i >= 0; i--) {
            boolean[] next = row;
            row = new boolean[b.length() + 1];
            for (int j = b.length(); j >= 0; j--) {
                boolean endA = i == a.length();
                boolean endB = j == b.length();
                boolean skipA = !endA && a.charAt(i) == '*' && (next[j] || (!endB && row[j + 1]));
                boolean skipB = !endB && b.charAt(j) == '*' && (row[j + 1] || (!endA && next[j]));
                boolean same = !endA && !endB && a.charAt(i) == b.charAt(j) && next[j + 1];
                row[j] = (endA && endB) || skipA || skipB || same;
            }
        }
        return row[0];
    }

    /** Returns the entries that match none of the cluster's sequences, except for {@code *}. */
    public List<String> unmatched(List<GlobalName> sequences) {
        return patterns.stream()
                .filter(pattern -> !pattern.isAll())
                .filter(pattern -> sequences.stream().noneMatch(each -> selects(pattern, each)))
                .map(pattern -> (pattern.schema == null ? "" : pattern.schema + '.') + pattern.name)
                .toList();
    }

    private boolean selects(Pattern pattern, GlobalName sequence) {
        return matches(pattern.name, sequence.name())
                && (pattern.schema == null
                        ? clusterSchema.equals(sequence.schema())
                        : matches(pattern.schema, sequence.schema()));
    }

    /** Returns whether an entry other than {@code *} selects the sequence. */
    public boolean singlesOut(GlobalName sequence) {
        return patterns.stream()
                .anyMatch(pattern -> !pattern.isAll() && selects(pattern, sequence));
    }

    /** Returns whether a statement can refer to this sequence of the cluster. */
    public boolean contains(GlobalName sequence) {
        return sequence.equals(find(sequence.schema(), sequence.name()));
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Returns whether the name matches the pattern, in which {@code *} is a wildcard. */
    static boolean matches(String anyPattern, String anyName) {
        String pattern = lower(anyPattern);
        String name = lower(anyName);
        int p = 0;
        int n = 0;
        int star = -1;
        int resume = 0;
        while (n < name.length()) {
            if (p < pattern.length() && pattern.charAt(p) == '*') {
                star = p++;
                resume = n;
            } else if (p < pattern.length() && pattern.charAt(p) == name.charAt(n)) {
                p++;
                n++;
            } else if (star >= 0) {
                p = star + 1;
                n = ++resume;
            } else {
                return false;
            }
        }
        while (p < pattern.length() && pattern.charAt(p) == '*') {
            p++;
        }
        return p == pattern.length();
    }
}
