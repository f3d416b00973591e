package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.workbook.Container;
import io.nextval.server.config.StartupException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One of the sheets that the user has selected with {@code --sheet}. Each is a source of its own.
 *
 * @param name the sheet to read
 * @param all the selected sheets, including this one
 */
public record SheetSelection(String name, List<String> all) {
    /**
     * Replaces each workbook among the sources of a sequence with its selected sheets.
     *
     * @param sheets the values of {@code --sheet}; may be empty
     */
    public static List<DocumentSource> apply(List<String> sheets, List<DocumentSource> sources) {
        if (sheets.isEmpty()) {
            return sources;
        } else if (sheets.stream().map(name -> name.toLowerCase(Locale.ROOT)).distinct().count()
                < sheets.size()) {
            throw StartupException.usage("--sheet names a sheet twice; name each one once");
        }
        List<DocumentSource> selected = new ArrayList<>();
        for (DocumentSource source : sources) {
            if (source instanceof DocumentSource.File file && mayBeWorkbook(file.path())) {
                for (String name : sheets) {
                    selected.add(
                            new DocumentSource.File(
                                    file.path(),
                                    file.encoding(),
                                    new SheetSelection(name, sheets)));
                }
            } else {
                selected.add(source);
            }
        }
        if (selected.equals(sources)) {
            throw StartupException.usage(
                    "--sheet applies only to documents in an .xlsx file; omit it, or write --sheet SEQUENCE=NAME for the sequence that has such a file");
        }
        return selected;
    }

    /** A file that cannot be opened passes, so that reading it reports the cause. */
    private static boolean mayBeWorkbook(Path file) {
        try {
            return !Files.exists(file) || Container.of(file) != Container.NONE;
        } catch (IOException e) {
            return true;
        }
    }

    boolean isFirst() {
        return all.get(0).equals(name);
    }

    boolean includes(String sheet) {
        return all.stream().anyMatch(sheet::equalsIgnoreCase);
    }
}
