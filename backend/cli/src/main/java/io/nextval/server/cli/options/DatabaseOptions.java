package io.nextval.server.cli.options;

import io.nextval.server.cli.documents.source.DocumentSource;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A picocli mixin with the options for reading documents from a file or a database. */
public final class DatabaseOptions {
    @Mixin private DatabaseLoginOptions login = new DatabaseLoginOptions();

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description =
                    "Encoding of a CSV file without a byte-order mark, such as windows-1252. Default: UTF-8.")
    private @Nullable Charset encoding;

    /**
     * Returns the sources of one sequence.
     *
     * @param places files and JDBC URLs
     * @param query for the URLs; null if the user gave none
     */
    List<DocumentSource> sources(
            List<String> places,
            @Nullable String query,
            Streams streams,
            Map<String, String> environment) {
        if (query != null && places.stream().noneMatch(DatabaseOptions::isUrl)) {
            throw StartupException.usage(
                    "--query applies only to documents in a database; give its JDBC URL as the source");
        }
        List<DocumentSource> sources = new ArrayList<>();
        for (String place : places) {
            if (!isUrl(place)) {
                sources.add(
                        place.equals("-")
                                ? new DocumentSource.Input(streams.in())
                                : new DocumentSource.File(Path.of(place), encoding));
            } else if (query == null) {
                throw StartupException.usage(
                        "a JDBC URL requires --query, with a SELECT of the columns code or number, and as needed series, on_date and key");
            } else {
                sources.add(
                        new DocumentSource.Query(
                                login(streams, environment).at(place, null, null), query));
            }
        }
        return sources;
    }

    TableSettings.Login login(Streams streams, Map<String, String> environment) {
        return login.login(streams, environment);
    }

    private static boolean isUrl(String place) {
        if (place.matches("(?s)[a-z]{2,}://.*")) {
            throw StartupException.usage(
                    "a database must be given as a JDBC URL, such as jdbc:postgresql://HOST/DATABASE");
        }
        return place.startsWith("jdbc:");
    }

    /** Parses the name of a sequence. */
    static QualifiedName sequence(String text, String defaultSchema, String option) {
        try {
            QualifiedName name = Parser.sequenceName(text);
            return name.schema() == null ? new QualifiedName(defaultSchema, name.name()) : name;
        } catch (SqlException e) {
            throw StartupException.usage("bad value for " + option + ": " + e.getMessage());
        }
    }
}
