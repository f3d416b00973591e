package io.nextval.server.cli.options;

import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.Map;
import java.util.Stack;

/**
 * A picocli preprocessor for an option with an optional number of seconds. The next argument counts
 * as its value only if it is a number, so that a URL can follow {@code --watch}.
 */
public final class OptionalSeconds implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
            Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
        boolean separate = " ".equals(info.get("separator")); // not --watch=VALUE
        boolean number = !args.isEmpty() && args.peek().matches("[0-9.]+");
        if (separate && !number && option instanceof OptionSpec spec) {
            args.push(spec.fallbackValue());
        }
        return false;
    }
}
