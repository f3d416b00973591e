package io.nextval.server.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code nextval} without a command: lists the commands, exit codes and environment variables. */
@Command(
        name = "nextval",
        synopsisSubcommandLabel = "COMMAND",
        description = {"A distributed sequencer: unique, strictly ordered, durable numbers."},
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success.",
            "1:A failure that has no code of its own.",
            "2:Invalid arguments or configuration.",
            "3:The data directory is in use, is unreadable, or has lost its log; or a command other than server has run out of memory.",
            "4:Cannot listen on an address, or cannot connect."
        })
final class RootCommand implements Runnable {
    static final String VERBOSE = "--verbose";
    static final List<String> VERSION = List.of("-V", "--version");

    /** A heading of the help, and the names of the commands under it. */
    private record Task(String heading, List<String> commands) {}

    /** The tasks, in the order in which a new user meets them. */
    private static final List<Task> TASKS =
            List.of(
                    new Task("Try Nextval and run SQL", List.of("demo", "sql")),
                    new Task("Number invoices", List.of("attach", "number", "audit")),
                    new Task("Take over existing sequences", List.of("ranges", "import")),
                    new Task("Run a cluster", List.of("server", "status", "bench", "prepare")),
                    new Task(
                            "Back up and restore",
                            List.of("dump", "restore", "recover", "reconcile")));

    @Spec private CommandSpec spec = CommandSpec.create();

    /** Creates the root command with the options that all commands inherit. */
    static CommandLine commandLine() {
        CommandSpec spec = CommandSpec.forAnnotatedObject(new RootCommand());
        spec.addOption(
                OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .scopeType(ScopeType.INHERIT)
                        .description("Show this help.")
                        .build());
        spec.addOption(
                OptionSpec.builder(VERBOSE)
                        .scopeType(ScopeType.INHERIT)
                        .description("Log at debug level, and print the stack trace of an error.")
                        .build());
        spec.addOption(
                OptionSpec.builder(VERSION.toArray(String[]::new))
                        .description("Print the version.")
                        .build());
        spec.usageMessage()
                .footerHeading("%nEnvironment variables:%n")
                .sectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_FOOTER,
                        help -> help.createTextTable(environmentVariables()).toString());
        spec.usageMessage()
                .optionListHeading("%nOptions:%n")
                .sectionKeys(
                        List.of(
                                UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
                                UsageMessageSpec.SECTION_KEY_SYNOPSIS,
                                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                                UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING,
                                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                                UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST_HEADING,
                                UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST,
                                UsageMessageSpec.SECTION_KEY_FOOTER_HEADING,
                                UsageMessageSpec.SECTION_KEY_FOOTER))
                .sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, RootCommand::commandList);
        return new CommandLine(spec);
    }

    private static String commandList(CommandLine.Help help) {
        Map<String, CommandLine.Help> others = new LinkedHashMap<>(help.subcommands());
        StringBuilder list = new StringBuilder();
        for (Task task : TASKS) {
            Map<String, CommandLine.Help> commands = new LinkedHashMap<>();
            for (String name : task.commands()) {
                if (others.containsKey(name)) {
                    commands.put(name, others.remove(name));
                }
            }
            list.append("%n%s:%n%s".formatted(task.heading(), help.commandList(commands)));
        }
        return list + "%nOther commands:%n%s".formatted(help.commandList(others));
    }

    /** The environment variables and their help texts, in the order in which they are shown. */
    static Map<String, String> environmentVariables() {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("NEXTVAL_URL", "Cluster to connect to when the command line names none.");
        variables.put("NEXTVAL_PASSWORD", "Password for the cluster.");
        variables.put(
                "NEXTVAL_FROM_PASSWORD",
                "Password for the source database of import, or for the database with the documents.");
        variables.put(
                "NEXTVAL_HISTORY",
                "History file of the SQL console. An empty value disables the file.");
        variables.put(
                "XDG_STATE_HOME",
                "Without NEXTVAL_HISTORY, the history file is nextval/history in this"
                        + " directory. Default: ~/.local/state.");
        variables.put("NO_COLOR", "Any non-empty value disables colored output.");
        variables.put(
                "TERM",
                "The value dumb disables colors and the full-screen view of status" + " --watch.");
        variables.put(
                "JAVA_HOME",
                "Java installation to use, version 17 or later. Default: java on the PATH."
                        + " The Linux archive uses its own runtime instead.");
        variables.put(
                "NEXTVAL_JAVA_OPTS",
                "Additional JVM options, separated by spaces. They follow those of"
                        + " conf/*.jvm.options.");
        return variables;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }
}
