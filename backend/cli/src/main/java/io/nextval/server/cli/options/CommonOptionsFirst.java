package io.nextval.server.cli.options;

import picocli.CommandLine.Help;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Divides the help of a command that has many options. The options that its {@code customSynopsis}
 * names come first, in that order.
 */
public final class CommonOptionsFirst implements IModelTransformer {
    private static final Pattern OPTION = Pattern.compile("--[a-z-]+");

    @Override
    public CommandSpec transform(CommandSpec command) {
        command.usageMessage()
                .sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommonOptionsFirst::optionList);
        return command;
    }

    private static String optionList(Help help) {
        CommandSpec command = help.commandSpec();
        List<OptionSpec> common =
                OPTION.matcher(String.join(" ", command.usageMessage().customSynopsis()))
                        .results()
                        .map(name -> Objects.requireNonNull(command.findOption(name.group())))
                        .distinct()
                        .toList();
        List<OptionSpec> others = new ArrayList<>(command.options());
        others.removeIf(option -> option.hidden() || common.contains(option));
        others.sort(Comparator.comparing(OptionSpec::longestName));
        return "%nCommon options:%n%s%nOther options:%n%s"
                .formatted(list(help, common), list(help, others));
    }

    private static String list(Help help, List<OptionSpec> options) {
        return help.optionListExcludingGroups(
                options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
    }
}
