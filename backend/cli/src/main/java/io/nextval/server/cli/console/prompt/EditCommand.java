package io.nextval.server.cli.console.prompt;

import io.nextval.server.cli.console.MetaWords;
import io.nextval.server.cli.console.StatementReader;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An input that ends with {@code \e [FILE] [LINE]}. Unlike the other console commands, it may
 * follow an unfinished statement, which it then edits.
 *
 * @param before the input in front of the command
 */
record EditCommand(String before, List<String> arguments) {
    private static final Pattern NAME = Pattern.compile("\\\\e(dit)?(?=\\s|$)");
    private static final Pattern LINE = Pattern.compile("[1-9][0-9]{0,8}");

    /** Returns the command in the last line of the input; null if there is none. */
    static @Nullable EditCommand of(String input) {
        String text = input.stripTrailing();
        Matcher name = NAME.matcher(text).region(text.lastIndexOf('\n') + 1, text.length());
        while (name.find()) {
            String before = text.substring(0, name.start());
            if (StatementReader.endsInPlainSql(before)) {
                List<String> words = MetaWords.split(text.substring(name.start()));
                return new EditCommand(before, words.subList(1, words.size()));
            }
        }
        return null;
    }

    /** The file to edit; empty to edit a statement. */
    String file() {
        boolean onlyLine = arguments.size() == 1 && LINE.matcher(arguments.get(0)).matches();
        return arguments.isEmpty() || onlyLine ? "" : arguments.get(0);
    }

    /**
     * The line at which the editor starts; 0 to leave that to the editor.
     *
     * @throws IllegalArgumentException if the arguments are not a file and a line number
     */
    int line() {
        if (arguments.size() > 2) {
            throw new IllegalArgumentException("too many arguments; allowed: [FILE] [LINE]");
        } else if (arguments.size() == (file().isEmpty() ? 0 : 1)) {
            return 0;
        }
        String line = arguments.get(arguments.size() - 1);
        if (!LINE.matcher(line).matches()) {
            throw new IllegalArgumentException(
                    "'" + line + "' is not a line number; allowed: [FILE] [LINE]");
        }
        return Integer.parseInt(line);
    }
}
