package io.nextval.server.cli.importing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A script of {@code scripts.txt}.
 *
 * @param loadsInto the database that a test loads it into; {@code none} if there is no such test
 * @param expected the next value of each sequence, or {@code failed}
 */
record ScriptCase(String name, String loadsInto, Map<String, String> expected, String text) {
    static List<ScriptCase> all() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(ScriptCase.class.getResourceAsStream("scripts.txt"))) {
            return Stream.of(
                            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                                    .split("(?m)^== ", -1))
                    .skip(1)
                    .map(ScriptCase::of)
                    .toList();
        }
    }

    private static ScriptCase of(String section) {
        String[] parts = section.split("\n", 2);
        String[] head = parts[0].split(" \\| ", -1);
        Map<String, String> expected = new TreeMap<>();
        for (String sequence : head[2].split(", ", -1)) {
            expected.put(
                    sequence.substring(0, sequence.indexOf(' ')),
                    sequence.substring(sequence.indexOf(' ') + 1));
        }
        return new ScriptCase(head[0], head[1], expected, parts[1]);
    }

    @Override
    public String toString() {
        return name;
    }
}
