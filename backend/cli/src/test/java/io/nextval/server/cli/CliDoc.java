package io.nextval.server.cli;

import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Renders docs/reference/cli.md from picocli's model of the command line. */
final class CliDoc {
    private static final String HEAD =
            """
            # Command-line reference

            <!-- Generated from the help texts by CliDocTest. Do not edit. -->

            Run a command as `bin/nextval COMMAND [OPTIONS]`. `nextval COMMAND --help` prints its help.
            """;

    /** The words of a help text that are shown as code. */
    private static final Pattern CODE =
            Pattern.compile(
                    String.join(
                            "|",
                            "\\bnextval (?:sql -f|import --from)", // commands
                            "(?<![\\w-])--?[a-z][a-z-]*", // options
                            "\\b[A-Z]+_[A-Z_]+\\b", // environment variables
                            "(?:jdbc:|conf/|~/)\\S*[^\\s.,]", // URLs and paths
                            "\\S*\\{\\w+}(?:\\S*[^\\s.,])?", // placeholders
                            "\\\\\\?|(?<= )[*?](?= )")); // \? and wildcards

    private final StringBuilder page = new StringBuilder(HEAD);

    /** An option that this many commands describe alike is listed only once. */
    private static final int SHARED_BY = 3;

    private record Row(String usage, String description) {
        Row(OptionSpec option) {
            this(code(CliDoc.usage(option)), CliDoc.description(option));
        }
    }

    /** The commands that take each shared option. */
    private final Map<Row, List<String>> shared = new LinkedHashMap<>();

    private CliDoc(CommandSpec root) {
        root.subcommands()
                .forEach(
                        (name, command) -> {
                            for (OptionSpec option : ownOptions(command.getCommandSpec())) {
                                shared.computeIfAbsent(new Row(option), row -> new ArrayList<>())
                                        .add(code(name));
                            }
                        });
        shared.values().removeIf(commands -> commands.size() < SHARED_BY);
    }

    static String page(CommandSpec root) {
        CliDoc doc = new CliDoc(root);
        Map<String, String> commands = new LinkedHashMap<>();
        root.subcommands()
                .forEach(
                        (name, command) ->
                                commands.put(
                                        "[`" + name + "`](#nextval-" + name + ")",
                                        command.getCommandSpec().usageMessage().description()[0]));
        doc.table("Command", commands);
        doc.paragraph("## Common options");
        doc.paragraph(
                "Every command accepts `--help` and `--verbose`. Use `--version` without a command.");
        doc.options(root);
        doc.paragraph("## Environment variables");
        Map<String, String> variables = new LinkedHashMap<>();
        RootCommand.environmentVariables().forEach((name, text) -> variables.put(code(name), text));
        doc.table("Variable", variables);
        doc.paragraph("Each [setting of a node](configuration.md) also has a variable.");
        doc.paragraph("## Exit codes");
        doc.paragraph("The section of a command gives the exact meaning for that command.");
        doc.table("Exit code", root.usageMessage().exitCodeList());
        for (CommandLine command : root.subcommands().values()) {
            doc.command(command.getCommandSpec());
        }
        doc.sharedOptions();
        return doc.page.toString();
    }

    private void command(CommandSpec command) {
        paragraph("## " + command.qualifiedName());
        paragraph("```\n" + synopsis(command) + "\n```");
        for (String text : command.usageMessage().description()) {
            paragraph(markdown(text));
        }
        if (command.name().equals(ServerCommand.NAME)) {
            paragraph("The options are the settings in [configuration.md](configuration.md).");
        } else {
            options(command);
        }
        table("Exit code", command.usageMessage().exitCodeList());
    }

    private static String synopsis(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        command.options().stream()
                .filter(ArgSpec::required)
                .forEach(option -> words.add(usage(option)));
        if (command.options().stream().anyMatch(o -> !o.required() && !o.inherited())) {
            words.add("[OPTIONS]");
        }
        command.positionalParameters()
                .forEach(parameter -> words.add("[" + parameter.paramLabel() + "]"));
        return String.join(" ", words);
    }

    private void options(CommandSpec command) {
        Map<String, String> rows = new LinkedHashMap<>();
        command.positionalParameters()
                .forEach(
                        parameter ->
                                rows.put(code(parameter.paramLabel()), description(parameter)));
        List<String> elsewhere = new ArrayList<>();
        for (OptionSpec option : ownOptions(command)) {
            Row row = new Row(option);
            if (shared.containsKey(row)) {
                elsewhere.add(code(option.longestName()));
            } else {
                rows.put(row.usage(), row.description());
            }
        }
        table("Argument", rows);
        if (!elsewhere.isEmpty()) {
            paragraph("[Shared options](#shared-options): " + String.join(", ", elsewhere) + ".");
        }
    }

    private static List<OptionSpec> ownOptions(CommandSpec command) {
        return command.options().stream().filter(o -> !o.hidden() && !o.inherited()).toList();
    }

    /** Writes one table for each set of commands that share options. */
    private void sharedOptions() {
        Map<List<String>, Map<String, String>> tables = new LinkedHashMap<>();
        shared.forEach(
                (row, commands) ->
                        tables.computeIfAbsent(commands, each -> new LinkedHashMap<>())
                                .put(row.usage(), row.description()));
        paragraph("## Shared options");
        tables.forEach(
                (commands, rows) -> {
                    paragraph("For " + String.join(", ", commands) + ":");
                    table("Option", rows);
                });
    }

    private static String usage(OptionSpec option) {
        String names = String.join(", ", option.names());
        if (option.arity().max() == 0) {
            return names;
        }
        String value = option.paramLabel() + (option.splitRegex().isEmpty() ? "" : "[,...]");
        return names + " " + (option.arity().min() == 0 ? "[" + value + "]" : value);
    }

    private static String description(ArgSpec argument) {
        return String.join(" ", argument.description()) + (argument.required() ? " Required." : "");
    }

    private void table(String title, Map<String, String> rows) {
        if (!rows.isEmpty()) {
            paragraph("| " + title + " | Description |\n|---|---|");
            rows.forEach(
                    (name, text) ->
                            page.append(
                                    "| "
                                            + name.replace("|", "\\|")
                                            + " | "
                                            + markdown(text)
                                            + " |\n"));
        }
    }

    private void paragraph(String text) {
        page.append('\n').append(text).append('\n');
    }

    private static String markdown(String text) {
        return CODE.matcher(text)
                .replaceAll("`$0`")
                .replaceAll("docs/([\\w/-]+\\.md)", "[$1](../$1)");
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}
