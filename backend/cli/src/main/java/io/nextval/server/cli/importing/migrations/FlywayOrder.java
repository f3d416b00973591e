package io.nextval.server.cli.importing.migrations;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What {@code flyway migrate} runs on an empty database, with Flyway's default settings. */
final class FlywayOrder {
    private static final String VERSION = "\\d+([._]\\d+)*";
    private static final String REST = "(__.*)?\\.(?i:sql)";
    private static final String MIGRATION = "([VB]" + VERSION + "|R)";

    private static final Comparator<Path> BY_VERSION =
            Comparator.comparing(FlywayOrder::version, Arrays::compare);
    private static final Comparator<Path> BY_DESCRIPTION =
            Comparator.comparing(FlywayOrder::description);

    private final Listing listing;

    FlywayOrder(Listing listing) {
        this.listing = listing;
    }

    /** The migrations and callbacks; none if this is not a Flyway folder. */
    List<Path> files() throws IOException {
        if (listing.named(MIGRATION + REST).isEmpty()) {
            return List.of();
        }
        List<Path> versioned = versioned();
        List<Path> repeatable = sorted("R", BY_DESCRIPTION);
        List<Path> before = sorted("beforeEachMigrate", BY_DESCRIPTION);
        List<Path> after = sorted("afterEachMigrate", BY_DESCRIPTION);
        List<Path> files = callbacks("beforeValidate", "afterValidate", "beforeMigrate");
        versioned.forEach(file -> add(files, before, file, after));
        files.addAll(callbacks("afterVersioned"));
        if (!repeatable.isEmpty()) {
            files.addAll(callbacks("beforeRepeatables"));
        }
        repeatable.forEach(file -> add(files, before, file, after));
        files.addAll(callbacks("afterMigrateApplied", "afterMigrate"));

        listing.skip(listing.named("U" + VERSION + REST), MigrationFolder.UNDO);
        String others =
                "(before|after)(\\w*Error|(Each)?Undo\\w*|Clean|Info|Repair|Baseline|Repeatables)";
        listing.skip(listing.named(others + REST), "callbacks that this migration does not run");
        refuseCode(files);
        return files;
    }

    private static void add(List<Path> files, List<Path> before, Path file, List<Path> after) {
        files.addAll(before);
        files.add(file);
        files.addAll(after);
    }

    /** The latest baseline migration replaces everything up to its version. */
    private List<Path> versioned() {
        List<Path> baselines = sorted("B" + VERSION, BY_VERSION);
        List<Path> versioned = sorted("V" + VERSION, BY_VERSION);
        if (baselines.isEmpty()) {
            return versioned;
        }
        Path baseline = baselines.get(baselines.size() - 1);
        List<Path> files = new ArrayList<>(List.of(baseline));
        for (Path file : Stream.concat(baselines.stream(), versioned.stream()).toList()) {
            if (BY_VERSION.compare(file, baseline) > 0) {
                files.add(file);
            } else if (!file.equals(baseline)) {
                listing.skip(List.of(file), "replaced by " + Listing.name(baseline));
            }
        }
        return files;
    }

    private List<Path> callbacks(String... events) {
        List<Path> files = new ArrayList<>();
        for (String event : events) {
            files.addAll(sorted(event, BY_DESCRIPTION));
        }
        return files;
    }

    private List<Path> sorted(String prefix, Comparator<Path> order) {
        List<Path> files = listing.named(prefix + REST).stream().sorted(order).toList();
        for (int i = 1; i < files.size(); i++) {
            if (order.compare(files.get(i - 1), files.get(i)) == 0) {
                throw Listing.sameVersion(files.get(i - 1), files.get(i));
            }
        }
        return listing.take(files);
    }

    /** Code may do anything, and a script's own configuration may keep it from running. */
    private void refuseCode(List<Path> files) throws IOException {
        String remedy = "; apply the migrations to a database and import from that";
        List<Path> code =
                listing.named(
                        MIGRATION
                                + "(__.*)?\\.(java|kt|scala|groovy|class|sh|bash|ps1|bat|cmd|py)");
        if (!code.isEmpty()) {
            throw Listing.refusal(code.get(0) + " is a migration that is not SQL" + remedy);
        }
        for (Path file : files) {
            Path settings = file.resolveSibling(Listing.name(file) + ".conf");
            List<String> lines =
                    Files.isRegularFile(settings)
                            ? Files.readAllLines(settings, StandardCharsets.ISO_8859_1)
                            : List.of();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).matches("\\s*shouldExecute\\s*=(?!\\s*true\\s*$).*")) {
                    throw Listing.refusal(
                            settings
                                    + ", line "
                                    + (i + 1)
                                    + ": shouldExecute is not evaluated"
                                    + remedy);
                }
            }
        }
    }

    /** Its parts, without final zeros: 1.0 is the same version as 1. */
    private static BigInteger[] version(Path file) {
        String version = Listing.name(file).substring(1).replaceFirst(REST + "$", "");
        return Arrays.stream(version.replaceFirst("([._]0+)+$", "").split("[._]", -1))
                .map(BigInteger::new)
                .toArray(BigInteger[]::new);
    }

    private static String description(Path file) {
        return Listing.name(file).replaceAll("^[a-zA-Z]+(__)?|\\.(?i:sql)$", "").replace('_', ' ');
    }
}
