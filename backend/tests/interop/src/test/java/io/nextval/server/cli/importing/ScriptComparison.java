package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.source.FileSource;
import io.nextval.server.cli.importing.source.Finding;
import io.nextval.server.cli.importing.source.ReadOptions;
import io.nextval.server.cli.importing.source.Source;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.server.cli.importing.source.Unreadable;
import io.nextval.server.text.NameFilter;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Loads scripts into a real database, and compares the import of each file with the import of the
 * database: a sequence must get the same next value, or fail.
 */
abstract class ScriptComparison {
    private static final ReadOptions ALL =
            new ReadOptions(
                    new NameFilter(List.of(), List.of()), ReadOptions.COLUMN_NAMES, true, true);
    private static final Pattern CHOICE = Pattern.compile("\\{([^{}]*)}");
    private static final Pattern FUNCTION_THEN_SET =
            Pattern.compile("(?m)^CREATE FUNCTION .*\\$\\$\nSET search_path");

    private final Dialect dialect;
    private final List<String> schemas;
    private final List<String> differences = new ArrayList<>();
    private int scripts;
    private int same;
    private int failed;
    private int further;

    ScriptComparison(Dialect dialect, String... schemas) {
        this.dialect = dialect;
        this.schemas = List.of(schemas);
    }

    abstract Connection connect() throws SQLException;

    /** Empties the schemas, and makes the first the current one. */
    abstract void reset(Connection database) throws SQLException;

    void execute(Connection database, String statement) throws SQLException, IOException {
        Sql.run(database, statement);
    }

    /** The file to import after the database has run a script. */
    String file(String script) throws IOException {
        return script;
    }

    /** Compares the scripts that a seed makes of a file of statement templates. */
    final void generated(String resource) throws SQLException, IOException {
        generated(resource, 100);
    }

    final void generated(String resource, int count) throws SQLException, IOException {
        String[] parts = resource(resource).replaceAll("(?m)^#.*\n", "").split("\n\n", 2);
        List<String> first = parts[0].lines().toList();
        List<String> later = parts[1].lines().toList();
        Random random = new Random(Long.getLong("nextval.seed", 2026));
        for (int i = Integer.getInteger("nextval.scripts", count); i > 0; i--) {
            List<String> statements = new ArrayList<>();
            for (int j = 0; j < 20; j++) {
                List<String> templates = j < 5 ? first : later;
                statements.addAll(expand(templates.get(random.nextInt(templates.size())), random));
            }
            while (!load(statements)) {
                // A refused statement may have drawn numbers, so the rest is loaded once more.
            }
            String script =
                    statements.stream()
                            .map(sql -> sql.startsWith("COPY") ? sql + "\n" : sql + ";\n")
                            .collect(Collectors.joining());
            compare(file(script));
            omitEachSemicolon(script);
        }
    }

    /** Without a semicolon, the import gives the same as with it, or reports a failure. */
    private void omitEachSemicolon(String script) throws IOException {
        Map<String, String> whole = results(read(script));
        for (int at = script.indexOf(";\n"); at >= 0; at = script.indexOf(";\n", at + 1)) {
            String damaged = script.substring(0, at) + script.substring(at + 1);
            if (FUNCTION_THEN_SET.matcher(damaged).find()) {
                continue; // valid, with another meaning: SET is now a clause of the function
            }
            Map<String, String> results = results(read(damaged));
            if (!results.containsKey("?")) {
                assertThat(results).as(damaged).containsOnlyKeys(whole.keySet());
                results.values().removeIf("failed"::equals);
                assertThat(whole.entrySet()).as(damaged).containsAll(results.entrySet());
            }
        }
    }

    private static List<String> expand(String template, Random random) {
        String chosen =
                CHOICE.matcher(template)
                        .replaceAll(
                                choice -> {
                                    String[] choices = choice.group(1).split("\\|", -1);
                                    return Matcher.quoteReplacement(
                                            choices[random.nextInt(choices.length)]);
                                });
        String text =
                Pattern.compile("%([tsn])")
                        .matcher(chosen)
                        .replaceAll(
                                mark ->
                                        mark.group(1).equals("n")
                                                ? Integer.toString(1 + random.nextInt(5_000))
                                                : mark.group(1)
                                                        + (1
                                                                + random.nextInt(
                                                                        mark.group(1).equals("t")
                                                                                ? 3
                                                                                : 2)));
        return List.of(
                text.replace("\\n", "\n")
                        .replace("\\t", "\t")
                        .split("; (?=(CREATE|INSERT|SELECT|ALTER|CALL|EXECUTE) )", -1));
    }

    /** Removes the statements that the database refuses; true if there were none. */
    private boolean load(List<String> statements) throws SQLException, IOException {
        int count = statements.size();
        try (Connection database = connect()) {
            reset(database);
            for (Iterator<String> each = statements.iterator(); each.hasNext(); ) {
                try {
                    execute(database, each.next());
                } catch (SQLException e) {
                    each.remove();
                }
            }
        }
        return statements.size() == count;
    }

    /** Compares a script that the database loads whole; returns what the file gives, by name. */
    final Map<String, String> fixed(String script) throws SQLException, IOException {
        try (Connection database = connect()) {
            reset(database);
            Sql.run(database, script);
        }
        return compare(file(script));
    }

    private Map<String, Finding> read(String script) throws IOException {
        Dump dump =
                Dump.read(
                        new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)),
                        "script.sql",
                        null,
                        dialect,
                        true);
        Map<String, Finding> file = new LinkedHashMap<>();
        new FileSource(dump, ALL)
                .read(List.of())
                .forEach(finding -> file.put(key(finding), finding));
        return file;
    }

    private Map<String, String> compare(String script) throws SQLException, IOException {
        Map<String, Finding> file = read(script);
        List<Finding> live;
        try (Connection database = connect()) {
            live = Source.of(database).read(schemas, ALL);
        }
        scripts++;
        for (Finding finding : live) {
            SourceSequence there = (SourceSequence) finding;
            Finding read = file.getOrDefault(key(there), file.get("?"));
            if (read instanceof Unreadable unreadable) {
                assertThat(unreadable.reason())
                        .as(script)
                        .containsPattern("script.sql, line \\d+: .*import from|does not define");
                failed++;
            } else if (read instanceof SourceSequence found && found.next().equals(there.next())) {
                same++;
            } else if (read instanceof SourceSequence found
                    && found.next().compareTo(there.next()) == there.increment().signum()) {
                further++;
            } else {
                differences.add(
                        script
                                + "gives "
                                + there.source()
                                + " "
                                + there.next()
                                + " there, but "
                                + (read instanceof SourceSequence found ? found.next() : "nothing")
                                + " from the file\n");
            }
        }
        return results(file);
    }

    private static Map<String, String> results(Map<String, Finding> file) {
        Map<String, String> results = new TreeMap<>();
        file.values()
                .forEach(
                        read ->
                                results.put(
                                        read.name(),
                                        read instanceof SourceSequence found
                                                ? found.next().toString()
                                                : "failed"));
        return results;
    }

    /** A script for MariaDB does not name its schema. */
    private String key(Finding finding) {
        return dialect == Dialect.MYSQL || finding.name().equals("?")
                ? finding.name()
                : finding.source();
    }

    /** Half of the templates are unsupported, but failing all sequences would be useless. */
    final void assertNeverLess() {
        System.out.printf(
                "%s: %d scripts; %d sequences the same, %d failed, %d further%n",
                dialect, scripts, same, failed, further);
        assertThat(differences).isEmpty();
        assertThat(same).isGreaterThan(failed / 2).isGreaterThan(20 * further);
    }

    /** For a complete dump, the import of the file equals the import of the database. */
    final void assertAlwaysTheSame() {
        assertNeverLess();
        assertThat(failed + further).isZero();
    }

    private static String resource(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(ScriptComparison.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
