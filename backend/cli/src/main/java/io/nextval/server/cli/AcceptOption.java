package io.nextval.server.cli;

import io.nextval.server.cli.documents.Doubt;

import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A picocli mixin with the doubts about documents that the user accepts. */
final class AcceptOption {

    @Option(
            names = "--accept",
            paramLabel = "SEQUENCE=DOUBT",
            description =
                    "Continue despite a doubt that a refusal has named: missing, similar, ahead or dates."
                            + " If the doubt is justified, numbers can be issued twice.")
    private List<String> accepted = new ArrayList<>();

    /** The released spelling of {@code --accept missing}. */
    @Option(names = "--partial-documents", hidden = true)
    private boolean partial;

    List<String> values() {
        return partial
                ? Stream.concat(accepted.stream(), Stream.of(Doubt.Kind.MISSING.word())).toList()
                : accepted;
    }

    static Set<Doubt.Kind> kinds(List<String> values) {
        return values.stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(AcceptOption::kind)
                .collect(Collectors.toSet());
    }

    private static Doubt.Kind kind(String word) {
        return Stream.of(Doubt.Kind.values())
                .filter(kind -> kind.word().equalsIgnoreCase(word.strip()))
                .findAny()
                .orElseThrow(
                        () ->
                                DatabaseOptions.usage(
                                        "bad value '"
                                                + word
                                                + "' for --accept; allowed: missing, similar, ahead or dates, for a sequence that has --documents"));
    }
}
