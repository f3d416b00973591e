package io.nextval.server.cli.importing.migrations;

import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.cli.importing.script.lexer.Dialect;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A folder of migrations, as its tool would apply it to an empty database.
 *
 * @param tool whose rules give the order
 * @param files to read, in that order; a callback may occur several times
 * @param unplaced files that may be migrations, but have no place in that order
 * @param notices one sentence about each kind of file that is rightly left out
 */
public record MigrationFolder(
        Path folder, String tool, List<Path> files, List<Path> unplaced, List<String> notices) {
    static final String UNDO = "undo scripts";

    private static final int NAMES_SHOWN_MAX = 10;

    /** Documentation, and the settings and checksums of tools. */
    private static final String NO_MIGRATION =
            "(?i).*\\.(md|adoc|rst|toml|conf|properties|sum|prisma)|(readme|license)(\\.txt)?";

    /** SQL under any name, an archive, or a file that is numbered as migrations are. */
    private static final String MAY_BE_MIGRATION =
            "(?i).*\\.(\\w*sql|ddl|dml|pk[sb]|zip|jar|gz|tgz)\\b.*|([vb]?\\d|r__).*(?<!\\.json|\\.csv)";

    /**
     * Recognises the tool by the names of the files.
     *
     * @param encoding of the files; null to detect it
     * @throws io.nextval.server.config.StartupException if the folder has no migrations, or their
     *     order is unclear
     */
    public static MigrationFolder of(Path folder, @Nullable Charset encoding) throws IOException {
        Listing listing = new Listing(folder);
        for (Path file : listing.named("(?i).*\\.(\\w*sql|xml|ya?ml|json)")) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw Listing.refusal("the file " + file + " cannot be read");
            }
        }
        NumberedOrder numbered = new NumberedOrder(listing);
        for (String tool : List.of("Liquibase", "Flyway", "Prisma", "golang-migrate", "Supabase")) {
            List<Path> files =
                    switch (tool) {
                        case "Liquibase" -> new LiquibaseOrder(listing, encoding).files();
                        case "Flyway" -> new FlywayOrder(listing).files();
                        case "Prisma" -> numbered.prisma();
                        case "golang-migrate" -> numbered.golangMigrate();
                        default -> numbered.supabase();
                    };
            if (!files.isEmpty()) {
                return of(folder, tool, files, listing);
            }
        }
        throw Listing.refusal(
                folder
                        + " is a directory without SQL migrations of Flyway, Liquibase, Prisma, Supabase"
                        + " or golang-migrate; name one file, or import from the database");
    }

    private static MigrationFolder of(Path folder, String tool, List<Path> files, Listing listing) {
        listing.take(listing.named(NO_MIGRATION));
        List<Path> unplaced = listing.take(listing.named(MAY_BE_MIGRATION));
        listing.skip(listing.named(".*"), "not SQL");
        List<String> notices = new ArrayList<>();
        listing.skipped()
                .forEach(
                        (reason, skipped) ->
                                notices.add(
                                        "Left out ("
                                                + reason
                                                + "): "
                                                + names(folder, skipped)
                                                + "."));
        return new MigrationFolder(folder, tool, files, unplaced, notices);
    }

    /** Reads the files. The unplaced ones become a part that is reported as unread. */
    public Dump read(@Nullable Charset encoding, @Nullable Dialect dialect, boolean columns)
            throws IOException {
        Dump dump = Dump.read(files, folder.toString(), encoding, dialect, columns);
        return unplaced.isEmpty()
                ? dump
                : dump.withUnread(
                        "the rules of "
                                + tool
                                + " do not say whether or when these files run: "
                                + names(folder, unplaced)
                                + "; rename them, or import a copy of the folder without them");
    }

    /** What was read, for the user to check. */
    public String summary() {
        long count = files.stream().distinct().count();
        return "Read "
                + count
                + (count == 1 ? " file" : " files")
                + " in the order of "
                + tool
                + ", up to "
                + folder.relativize(files.get(files.size() - 1))
                + ".";
    }

    private static String names(Path folder, List<Path> files) {
        int more = files.size() - NAMES_SHOWN_MAX;
        return files.stream()
                        .limit(NAMES_SHOWN_MAX)
                        .map(file -> folder.relativize(file).toString())
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
