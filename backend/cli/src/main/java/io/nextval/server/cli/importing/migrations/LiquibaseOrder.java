package io.nextval.server.cli.importing.migrations;

import io.nextval.server.cli.importing.script.ChangeSets;
import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The SQL files that {@code liquibase update} runs: those that the folder's changelog includes, or
 * without a changelog all of them, as {@code includeAll} sorts them. A changelog in XML, YAML or
 * JSON may only include files; anything else in it is refused.
 */
final class LiquibaseOrder {
    /** The folder may also hold data files of any size. */
    private static final int BYTES_MAX = 32 << 20;

    private static final String SQL = "(?i).*\\.sql";
    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->|(?m)(^|[ \\t])#[^\\n]*");

    /** An element or key with its value, if that is a scalar. */
    private static final Pattern ITEM =
            Pattern.compile(
                    "<(?:\\w+:)?(\\w+)|([\\w:]+?)\"?[ \\t]*(?:=|:(?=[\\s\"{\\[]|$))[ \\t]*"
                            + "(?:\"([^\"]*)\"|'([^']*)'|([^\\s,{}\\[\\]][^\\n,}]*))?");

    private static final Pattern WITHOUT_EFFECT =
            Pattern.compile(
                    "databaseChangeLog|version|encoding|standalone|xmlns.*|xsi:.*|logicalFilePath"
                            + "|objectQuotingStrategy|errorIfMissing.*");

    /** An include or includeAll of a changelog. */
    private record Include(Path changelog, long line, boolean all, Map<String, String> options) {}

    private final Listing listing;
    private final @Nullable Charset encoding;

    /** For each changelog, the SQL files and changelogs that it includes. */
    private final Map<Path, List<Path>> changelogs = new LinkedHashMap<>();

    LiquibaseOrder(Listing listing, @Nullable Charset encoding) {
        this.listing = listing;
        this.encoding = encoding;
    }

    /** The files in order; none if this is not a Liquibase folder. */
    List<Path> files() throws IOException {
        Map<Path, String> texts = new LinkedHashMap<>();
        for (Path file : listing.named("(?i).*\\.(xml|ya?ml|json)")) {
            String text;
            try (InputStream in = Files.newInputStream(file)) {
                text = new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
            }
            if (text.contains("databaseChangeLog")) {
                if (Files.size(file) > BYTES_MAX) {
                    throw Listing.refusal(
                            file
                                    + " is a changelog of more than "
                                    + BYTES_MAX
                                    + " bytes; apply the migrations to a database and import from that");
                }
                texts.put(file, text);
            }
        }
        if (texts.isEmpty()) {
            return withoutChangelog();
        }
        List<Path> candidates =
                listing.named(".*").stream()
                        .filter(file -> texts.containsKey(file) || Listing.name(file).matches(SQL))
                        .toList();
        texts.forEach((file, text) -> changelogs.put(file, included(file, text, candidates)));
        List<Path> roots = new ArrayList<>(changelogs.keySet());
        changelogs.values().forEach(roots::removeAll);
        if (roots.size() != 1) {
            throw Listing.refusal(
                    "cannot tell which of the changelogs "
                            + (roots.isEmpty() ? changelogs.keySet() : roots)
                            + " is the master; import a folder that has only one");
        }
        Set<Path> reached = new LinkedHashSet<>();
        follow(roots.get(0), reached);
        return listing.take(List.copyOf(reached)).stream()
                .filter(file -> !changelogs.containsKey(file))
                .toList();
    }

    private List<Path> withoutChangelog() throws IOException {
        List<Path> files = new ArrayList<>();
        boolean formatted = false;
        for (Path file : listing.named(SQL)) {
            boolean header = ChangeSets.isFormatted(Dump.beginning(file, encoding));
            formatted |= header;
            // Only the changelog can tell whether Liquibase applies such a file.
            String place = Listing.name(file.resolveSibling("")) + "/" + Listing.name(file);
            if (header || !place.matches("(?i)(.*[^a-z])?(rollbacks?|undo|down)[^a-z].*")) {
                files.add(file);
            }
        }
        return formatted ? listing.take(files) : List.of();
    }

    /** Liquibase runs a changeset once, however often its file is included. */
    private void follow(Path file, Set<Path> reached) {
        if (reached.add(file)) {
            changelogs.getOrDefault(file, List.of()).forEach(next -> follow(next, reached));
        }
    }

    private static List<Path> included(Path changelog, String text, List<Path> candidates) {
        String plain =
                COMMENT.matcher(text).replaceAll(found -> found.group().replaceAll("[^\\n]", " "));
        List<Include> includes = new ArrayList<>();
        Matcher item = ITEM.matcher(plain);
        long line = 1;
        for (int counted = 0; item.find(); counted = item.start()) {
            line += plain.substring(counted, item.start()).chars().filter(c -> c == '\n').count();
            String name = firstGroup(item, 1, 2);
            if (name.matches("include(All)?")) {
                includes.add(new Include(changelog, line, name.endsWith("All"), new HashMap<>()));
            } else if (name.matches("file|path|relativeToChangelogFile") && !includes.isEmpty()) {
                includes.get(includes.size() - 1).options().put(name, firstGroup(item, 3, 5));
            } else if (!WITHOUT_EFFECT.matcher(name).matches()) {
                throw refusal(changelog, line, name + " is not evaluated");
            }
        }
        return includes.stream().flatMap(include -> find(include, candidates).stream()).toList();
    }

    private static String firstGroup(MatchResult match, int from, int to) {
        for (int i = from; i <= to; i++) {
            if (match.group(i) != null) {
                return match.group(i).strip();
            }
        }
        return "";
    }

    /**
     * Liquibase's search path is unknown, so the nearest directory above that has the path counts.
     */
    private static List<Path> find(Include include, List<Path> candidates) {
        String path = include.options().getOrDefault(include.all() ? "path" : "file", "");
        String relative = path.replace('\\', '/').replaceFirst("^(classpath\\*?:)?/*", "");
        boolean beside = "true".equals(include.options().get("relativeToChangelogFile"));
        Path base = include.changelog().toAbsolutePath().normalize().getParent();
        for (;
                base != null && relative.matches("[^\\p{Cntrl}:*?]+");
                base = beside ? null : base.getParent()) {
            Path target = base.resolve(relative).normalize();
            List<Path> found =
                    candidates.stream()
                            .filter(file -> file.toAbsolutePath().normalize().startsWith(target))
                            .filter(file -> !file.equals(include.changelog()))
                            .toList();
            if (!found.isEmpty()) {
                return found;
            }
        }
        throw refusal(
                include.changelog(),
                include.line(),
                "the folder has no SQL file or changelog at \"" + path + '"');
    }

    private static StartupException refusal(Path changelog, long line, String problem) {
        return Listing.refusal(
                changelog
                        + ", line "
                        + line
                        + ": "
                        + problem
                        + "; import the script that liquibase update-sql writes for an empty database, or the database itself");
    }
}
