package io.nextval.server.cli.tables;

import io.nextval.server.config.StartupException;
import io.nextval.server.text.NearestName;
import io.nextval.server.text.TextFile;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.CharBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads the file that describes one table: lines of {@code key = value}, empty lines, and comments
 * that begin with {@code #}. A value reaches to the end of its line, and has no quotes or escapes,
 * because it is SQL. No message quotes a value, which might be a misplaced password.
 */
public final class TableFile {
    static final int CHARS_MAX = 65_536;

    private static final List<String> KEYS =
            Arrays.stream(TableKey.values()).map(TableKey::key).toList();
    private static final Pattern KEY = Pattern.compile("[\\w.-]{1,40}");

    /** Matches a property, {@code //user:password@host}, and Oracle's {@code user/password@}. */
    private static final Pattern PASSWORD_IN_URL =
            Pattern.compile(
                    "(?i)(password|pwd)\\s*+=|//[^/@:;?]*+:[^/@;?]*+@|^jdbc:oracle:\\w++:[^/@]++/[^@]++@");

    private static final String NO_PASSWORD =
            "this file must not contain a password; put it into a file of its own, and name that with database-password-file";

    private TableFile() {}

    /**
     * Reads a file.
     *
     * @throws StartupException if it is unreadable, or has a line that is not allowed
     */
    public static TableSettings read(Path file) {
        CharBuffer text = CharBuffer.allocate(CHARS_MAX + 1);
        try (BufferedReader reader = TextFile.open(file)) {
            int count = 0;
            while (count >= 0 && text.hasRemaining()) {
                count = reader.read(text);
            }
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "the table file "
                            + file
                            + (e instanceof NoSuchFileException
                                    ? " does not exist"
                                    : " cannot be read: " + e.getMessage()),
                    e);
        }
        return parse(text.flip().toString(), file);
    }

    static TableSettings parse(String text, Path file) {
        if (text.length() > CHARS_MAX) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    file
                            + " has more than "
                            + CHARS_MAX
                            + " characters; --table-file takes a table's description, not its rows");
        }
        Map<TableKey, String> values = new EnumMap<>(TableKey.class);
        List<String> lines = text.lines().map(String::strip).toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (!line.isEmpty() && !line.startsWith("#")) {
                add(line, values, file + ", line " + number);
            }
        }
        return new TableSettings(values, file);
    }

    private static void add(String line, Map<TableKey, String> values, String place) {
        int equals = line.indexOf('=');
        String name = equals < 0 ? "" : line.substring(0, equals).strip();
        if (!KEY.matcher(name).matches()) {
            throw refusal(place, "write KEY = VALUE on one line, as in table = invoice");
        } else if (!KEYS.contains(name)) {
            throw refusal(place, unknown(name));
        }
        TableKey key = TableKey.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        String value = line.substring(equals + 1).strip();
        if (value.isEmpty()) {
            throw refusal(place, name + " has no value; add one, or remove the line");
        } else if (key == TableKey.DATABASE && PASSWORD_IN_URL.matcher(value).find()) {
            throw refusal(place, NO_PASSWORD);
        } else if (values.put(key, value) != null) {
            throw refusal(place, name + " is given twice; a file describes one table");
        }
    }

    private static String unknown(String name) {
        if (name.toLowerCase(Locale.ROOT).endsWith("password")) {
            return NO_PASSWORD;
        } else if (name.equals("driver-jar")) {
            return "only the command line may name a driver; use --driver-jar";
        }
        String hint = NearestName.hint(name, KEYS);
        return "unknown key "
                + name
                + (hint.isEmpty() ? "; allowed: " + String.join(", ", KEYS) : hint);
    }

    private static StartupException refusal(String place, String message) {
        return new StartupException(StartupException.EXIT_USAGE, place + ": " + message);
    }
}
