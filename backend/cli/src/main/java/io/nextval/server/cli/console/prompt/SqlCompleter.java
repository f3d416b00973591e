package io.nextval.server.cli.console.prompt;

import io.nextval.server.cli.console.HelpText;
import io.nextval.server.cli.console.KnownNames;
import io.nextval.server.cli.console.MetaCommands;
import io.nextval.server.query.view.CatalogView;
import io.nextval.wire.program.SessionVariable;

import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Completes console commands, sequence names, and keywords in the letter case being typed. */
final class SqlCompleter implements Completer {
    private static final List<String> FIRST =
            HelpText.topics().stream()
                    .filter(topic -> !Keywords.FUNCTIONS.contains(topic) && !topic.equals("FORMAT"))
                    .map(topic -> topic.equals("COMMENT") ? "COMMENT ON SEQUENCE" : topic)
                    .toList();

    /** The catalog views. Those in pg_catalog are also listed without their schema. */
    private static final List<String> VIEWS =
            CatalogView.names().stream()
                    .flatMap(name -> Stream.of(name, name.replace("pg_catalog.", "")).distinct())
                    .toList();

    private static final List<String> VARIABLES =
            Stream.of(SessionVariable.values()).map(SessionVariable::variable).toList();
    private static final Set<String> BEFORE_VIEWS = Set.of("FROM", "JOIN", "TABLE");

    private static final List<String> SHOWN =
            List.of(
                    "ALL",
                    "CREATE SEQUENCE",
                    "GRANTS",
                    "GROUPS",
                    "NODES",
                    "SCHEMAS",
                    "SEQUENCES",
                    "SETTINGS",
                    "USERS");

    private static final List<String> OF_CLUSTER =
            List.of("ADD HOST", "REMOVE NODE", "SET GROUPS", "SET LEADER ZONE", "SET REPLICAS");

    private static final List<String> CLUSTER_SETTINGS =
            List.of("GROUPS", "LEADER ZONE", "REPLICAS");

    private static final List<String> PERIODS = List.of("YEAR", "MONTH", "DAY");

    /** The named arguments of the functions that select a counter. */
    private static final List<String> COUNTER_ARGUMENTS = List.of("series =>", "on_date =>");

    private static final Set<String> COUNTER_FUNCTIONS =
            Set.of(
                    "ADVANCE",
                    "FORGET",
                    "NEXTCODE",
                    "NEXTVAL",
                    "NUMBER_FOR",
                    "PEEKCODE",
                    "NUMBER_OF",
                    "SECRET_OF",
                    "SETTLE",
                    "SETTLED",
                    "SETVAL",
                    "VOID");

    /** A call that is still open, after the comma that follows an argument. */
    private static final Pattern NEXT_ARGUMENT = Pattern.compile("(\\w+)\\s*\\([^()]*,\\s*\\w*$");

    private static final List<String> FORMATS = List.of("table", "csv", "raw-csv", "json");
    private static final List<String> SWITCH = List.of("on", "off");

    private static final Set<String> BEFORE_NAMES =
            Set.of("SEQUENCE", "DESCRIBE", "FOR", "EXISTS", "\\D", "\\DS");

    private final KnownNames names;

    SqlCompleter(KnownNames names) {
        this.names = names;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        List<String> words = line.words();
        String word = line.word();
        if (line.wordIndex() == 0) {
            if (word.startsWith("\\")) {
                add(candidates, MetaCommands.names(), "");
            } else {
                add(candidates, FIRST, word);
            }
            return;
        }
        String first = words.get(0).toUpperCase(Locale.ROOT);
        String before = words.get(words.size() - 2).toUpperCase(Locale.ROOT);
        if (quoted(line)) {
            names.get(word).forEach(name -> candidates.add(open(name)));
            return;
        }
        List<String> arguments = namedArguments(line);
        if (arguments.stream().anyMatch(name -> name.startsWith(word.toLowerCase(Locale.ROOT)))) {
            add(candidates, arguments, "");
            return;
        }
        switch (first) {
            case "\\FORMAT" -> add(candidates, FORMATS, "");
            case "\\PSET" -> add(candidates, before.equals("FORMAT") ? FORMATS : pset(before), "");
            case "\\TIMING", "\\X" -> add(candidates, SWITCH, "");
            case "\\D", "\\DS" -> add(candidates, names.get(word), "");
            case "\\H", "\\HELP" -> {
                add(candidates, HelpText.topics(), word);
                add(candidates, VIEWS, "");
            }
            case "SHOW" -> {
                add(candidates, before.equals("SHOW") ? SHOWN : names.get(word), word);
                add(
                        candidates,
                        before.equals("SHOW") && !word.isEmpty() ? VARIABLES : List.of(),
                        "");
            }
            default -> {
                if (isNext(words, "ALTER", "CLUSTER")) {
                    add(candidates, OF_CLUSTER, word);
                } else if (isNext(words, "CLUSTER", "SET")) {
                    add(candidates, CLUSTER_SETTINGS, word);
                } else if (before.equals("RENAME")) {
                    add(candidates, List.of("TO"), word);
                } else if (before.equals("PER")) {
                    add(candidates, PERIODS, word);
                } else if (isNext(words, "REMOVE", "NODE")) {
                    add(candidates, names.nodes(), "");
                } else if (words.size() == 2 && Set.of("CREATE", "ALTER", "DROP").contains(first)) {
                    add(
                            candidates,
                            FIRST.stream()
                                    .filter(topic -> topic.startsWith(first + " "))
                                    .map(topic -> topic.substring(first.length() + 1))
                                    .toList(),
                            word);
                } else if (BEFORE_VIEWS.contains(before) && !first.equals("REVOKE")) {
                    add(candidates, VIEWS, "");
                    add(candidates, List.of("GENERATE_SERIES"), word);
                    add(candidates, names.get(word), "");
                } else if (!first.startsWith("\\")) {
                    if (words.size() == 2 && (first.equals("SET") || first.equals("RESET"))) {
                        add(candidates, VARIABLES, "");
                    }
                    add(candidates, Keywords.ALL, word);
                    if (!word.isEmpty() || BEFORE_NAMES.contains(before)) {
                        add(candidates, names.get(word), "");
                    }
                }
            }
        }
    }

    /** Whether the last word, which is being typed, follows these two. */
    private static boolean isNext(List<String> words, String first, String second) {
        int last = words.size() - 1;
        return last >= 2
                && words.get(last - 2).equalsIgnoreCase(first)
                && words.get(last - 1).equalsIgnoreCase(second);
    }

    /** Returns the named arguments that may start at the cursor, without those already given. */
    private static List<String> namedArguments(ParsedLine line) {
        String typed = line.line().substring(0, line.cursor()).replaceAll("'[^']*'", "''");
        Matcher call = NEXT_ARGUMENT.matcher(typed);
        String function = call.find() ? call.group(1).toUpperCase(Locale.ROOT) : "";
        if (!COUNTER_FUNCTIONS.contains(function)) {
            return List.of();
        }
        String given = call.group().toLowerCase(Locale.ROOT).replaceAll("\\s*=>", " =>");
        Stream<String> key = function.equals("NEXTCODE") ? Stream.of("key =>") : Stream.empty();
        return Stream.concat(COUNTER_ARGUMENTS.stream(), key)
                .filter(name -> !given.contains(name))
                .toList();
    }

    private static List<String> pset(String before) {
        return before.equals("EXPANDED") ? SWITCH : List.of("expanded", "format");
    }

    /** Whether the word directly follows a single quote. */
    private static boolean quoted(ParsedLine line) {
        int start = line.cursor() - line.wordCursor();
        return start > 0 && line.line().charAt(start - 1) == '\'';
    }

    /** Returns a candidate that is completed without a trailing space. */
    private static Candidate open(String name) {
        return new Candidate(name, name, null, null, null, null, false);
    }

    /** Adds the words as candidates, in lower case if the typed prefix is in lower case. */
    private static void add(List<Candidate> candidates, List<String> words, String typed) {
        boolean lower = !typed.isEmpty() && typed.equals(typed.toLowerCase(Locale.ROOT));
        for (String word : words) {
            String text = lower ? word.toLowerCase(Locale.ROOT) : word;
            candidates.add(Keywords.FUNCTIONS.contains(word) ? open(text) : new Candidate(text));
        }
    }
}
