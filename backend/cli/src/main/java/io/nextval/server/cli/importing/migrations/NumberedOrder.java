package io.nextval.server.cli.importing.migrations;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The order of the tools that sort the entries of one directory: Prisma, golang-migrate and
 * Supabase. Each method returns no files if the folder is not of its tool.
 */
final class NumberedOrder {
    private static final Comparator<Path> BY_NUMBER =
            Comparator.comparing(file -> new BigInteger(number(file)));

    /** Supabase does not apply a first migration called init from before this time. */
    private static final String INIT_APPLIED_SINCE = "20211209000000";

    private final Listing listing;

    NumberedOrder(Listing listing) {
        this.listing = listing;
    }

    /** Prisma compares names as JavaScript's localeCompare does: punctuation, digits, letters. */
    List<Path> prisma() {
        List<Path> files = outermost(listing.named("migration\\.sql"), 2);
        if (!files.isEmpty()) {
            listing.skip(listing.named("down\\.sql"), MigrationFolder.UNDO);
        }
        Comparator<Path> order =
                Comparator.comparing(
                        file ->
                                Listing.name(above(file, 1))
                                        .toLowerCase(Locale.ROOT)
                                        .replace('_', '!'));
        return listing.take(files.stream().sorted(order).toList());
    }

    List<Path> golangMigrate() {
        List<Path> files = outermost(listing.named("\\d+_.*\\.up\\.\\w*sql"), 1);
        listing.skip(listing.named("\\d+_.*\\.down\\.\\w*sql"), MigrationFolder.UNDO);
        return listing.take(byNumber(files));
    }

    /** Supabase sorts by name. Other tools have the same names, and sort by number. */
    List<Path> supabase() {
        List<Path> files = outermost(listing.named("\\d+_.*\\.sql"), 1);
        List<Path> byNumber = byNumber(files);
        if (!files.isEmpty() && Listing.name(above(files.get(0), 2)).equals("supabase")) {
            if (isOldInit(files.get(0))) {
                listing.skip(files.subList(0, 1), "an initial schema that Supabase does not apply");
                return listing.take(files.subList(1, files.size()));
            }
            return listing.take(files);
        }
        for (int i = 0; i < files.size(); i++) {
            if (!files.get(i).equals(byNumber.get(i))) {
                throw Listing.refusal(
                        files.get(i)
                                + " comes before "
                                + byNumber.get(i)
                                + " by name, but after it by number, and tools differ in which counts;"
                                + " import a copy whose numbers have the same length");
            }
        }
        return listing.take(files);
    }

    private static boolean isOldInit(Path file) {
        return Listing.name(file).matches("\\d{14}_init\\.sql")
                && number(file).compareTo(INIT_APPLIED_SINCE) < 0;
    }

    private static List<Path> byNumber(List<Path> files) {
        List<Path> sorted = files.stream().sorted(BY_NUMBER).toList();
        for (int i = 1; i < sorted.size(); i++) {
            if (BY_NUMBER.compare(sorted.get(i - 1), sorted.get(i)) == 0) {
                throw Listing.sameVersion(sorted.get(i - 1), sorted.get(i));
            }
        }
        return sorted;
    }

    private static String number(Path file) {
        String name = Listing.name(file);
        return name.substring(0, name.indexOf('_'));
    }

    /**
     * These tools do not search subdirectories.
     *
     * @param levels how far the tool's directory is above a file
     */
    private static List<Path> outermost(List<Path> files, int levels) {
        int depth = files.stream().mapToInt(Path::getNameCount).min().orElse(0);
        List<Path> outermost = files.stream().filter(file -> file.getNameCount() == depth).toList();
        for (Path file : outermost) {
            if (!above(file, levels).equals(above(outermost.get(0), levels))) {
                throw Listing.refusal(
                        outermost.get(0)
                                + " and "
                                + file
                                + " belong to different sets of migrations; import the folder of one set");
            }
        }
        return outermost;
    }

    private static Path above(Path file, int levels) {
        return file.toAbsolutePath().resolve("../".repeat(levels)).normalize();
    }
}
