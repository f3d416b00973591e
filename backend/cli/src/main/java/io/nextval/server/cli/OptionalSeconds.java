package io.nextval.server.cli;

import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.Map;
import java.util.Stack;

/** Leaves what stands behind an option to others unless it is a number. */
final class OptionalSeconds implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
            Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
        boolean apart = " ".equals(info.get("separator")); // and not behind an equals sign
        boolean number = !args.isEmpty() && args.peek().matches("[0-9.]+");
        if (apart && !number && option instanceof OptionSpec asked) {
            args.push(asked.fallbackValue());
        }
        return false;
    }
}
