package io.nextval.server.cli.options;

import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.cli.ids.IdFile;
import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.tables.TableSettings;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A picocli mixin with the files that name the id columns of sequences. */
public final class IdFileOption {
    @Option(
            names = "--id-file",
            paramLabel = "FILE",
            description =
                    "File that names the databases and columns with the ids of sequences;"
                            + " see docs/reference/id-file.md. Can be repeated.")
    private List<Path> files = new ArrayList<>();

    public boolean isGiven() {
        return !files.isEmpty();
    }

    /** Reads the files. A sequence's name without a schema is in {@code public}. */
    public List<IdSection> sections(TableSettings.Login login) {
        return IdFile.read(files, "public", login);
    }

    /**
     * Reads the files, and the ranges of their databases.
     *
     * @param changes gets the creation of each sequence with ranges, in case that is newer than the
     *     backup
     */
    public IdColumns read(TableSettings.Login login, boolean mayLag, SequenceChanges changes)
            throws IOException {
        IdColumns ids = IdColumns.of(sections(login), mayLag, changes::newName);
        ids.creations(changes::add);
        return ids;
    }
}
