package io.nextval.server.cli;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cli.documents.DocumentSource;
import io.nextval.server.cli.documents.DocumentSources;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.sql.QualifiedName;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A picocli mixin with the documents of several sequences, for a restore or a recovery. */
final class DocumentOptions {
    @Option(
            names = "--documents",
            paramLabel = "SEQUENCE=SOURCE",
            description =
                    "Continue SEQUENCE directly after its documents, without a margin."
                            + " SOURCE is a CSV file or a JDBC URL. Repeat it for each sequence and database. All"
                            + " applications must be stopped.")
    private List<String> documents = new ArrayList<>();

    @Option(
            names = "--query",
            paramLabel = "SEQUENCE=SQL",
            description =
                    "SELECT that returns the documents of SEQUENCE from its JDBC URLs: the"
                            + " columns code or number, and as needed series, on_date, key, state and reason.")
    private List<String> queries = new ArrayList<>();

    @Option(
            names = "--partial-documents",
            description = "Accept documents that end before a counter's last settled number.")
    private boolean partial;

    @Mixin private DatabaseOptions database = new DatabaseOptions();

    DocumentSources sources(Streams streams, Map<String, String> environment) {
        Map<QualifiedName, List<String>> places = bySequence(documents, "--documents", "SOURCE");
        Map<QualifiedName, List<String>> sql = bySequence(queries, "--query", "SQL");
        sql.forEach(
                (name, texts) -> {
                    if (texts.size() > 1 || !places.containsKey(name)) {
                        throw DatabaseOptions.usage(
                                "sequence "
                                        + name.toSql()
                                        + " must have --documents, and at most one --query");
                    }
                });
        Map<QualifiedName, List<DocumentSource>> sources = new LinkedHashMap<>();
        places.forEach(
                (name, some) ->
                        sources.put(
                                name,
                                database.sources(
                                        some,
                                        sql.containsKey(name)
                                                ? requireNonNull(sql.get(name)).get(0)
                                                : null,
                                        streams,
                                        environment)));
        return new DocumentSources(sources, partial);
    }

    private static Map<QualifiedName, List<String>> bySequence(
            List<String> values, String option, String what) {
        Map<QualifiedName, List<String>> all = new LinkedHashMap<>();
        for (String value : values) {
            Matcher parts =
                    Pattern.compile("(?s)((?:\"[^\"]*\"|[^\"=:/\\s])+)=(.+)").matcher(value);
            if (!parts.matches()) {
                throw DatabaseOptions.usage(
                        "bad value for "
                                + option
                                + "; write SEQUENCE="
                                + what
                                + ", beginning with the name of the sequence");
            }
            all.computeIfAbsent(
                            DatabaseOptions.sequence(parts.group(1), "public", option),
                            first -> new ArrayList<>())
                    .add(parts.group(2));
        }
        return all;
    }
}
