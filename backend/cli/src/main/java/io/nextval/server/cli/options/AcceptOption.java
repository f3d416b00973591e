package io.nextval.server.cli.options;

import io.nextval.server.cli.documents.Acceptance;
import io.nextval.server.cli.documents.Doubt;
import io.nextval.server.config.StartupException;

import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A picocli mixin with the doubts about documents that the user accepts. */
public final class AcceptOption {

    @Option(
            names = "--accept",
            paramLabel = "SEQUENCE=DOUBT[:COUNTERS]",
            description =
                    "Continue despite a doubt that a refusal has named: missing, similar, ahead or dates."
                            + " It applies to the COUNTERS, as the refusal prints them, or else to the whole sequence."
                            + " If the doubt is justified, numbers can be issued twice.")
    private List<String> accepted = new ArrayList<>();

    public List<String> values() {
        return accepted;
    }

    /** Reads values such as {@code missing,ahead} and {@code missing:acme/2026,beta/2026}. */
    static Set<Acceptance> parse(List<String> values) {
        return values.stream().flatMap(AcceptOption::parse).collect(Collectors.toSet());
    }

    private static Stream<Acceptance> parse(String value) {
        String[] parts = value.split(":", 2);
        if (parts.length == 1) {
            return Stream.of(value.split(",", -1)).map(word -> new Acceptance(kind(word), ""));
        }
        Doubt.Kind kind = kind(parts[0]);
        List<String> counters = Stream.of(parts[1].split(",", -1)).map(String::strip).toList();
        if (counters.contains("")) {
            throw StartupException.usage(
                    "bad value '"
                            + value
                            + "' for --accept: the name of a counter is empty; write the counters as the refusal prints them");
        }
        return counters.stream().map(counter -> new Acceptance(kind, counter));
    }

    private static Doubt.Kind kind(String word) {
        return Stream.of(Doubt.Kind.values())
                .filter(kind -> kind.word().equalsIgnoreCase(word.strip()))
                .findAny()
                .orElseThrow(
                        () ->
                                StartupException.usage(
                                        "bad value '"
                                                + word
                                                + "' for --accept; allowed: missing, similar, ahead or dates, for a sequence that has --documents"));
    }
}
