package io.nextval.server.cli.importing.migrations;

import io.nextval.server.config.StartupException;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The files in and below a folder. Each is taken, skipped for a reason, or left for the report. */
final class Listing {
    /** By the text of the whole path, which is the order of Liquibase's includeAll. */
    private static final Comparator<Path> BY_PATH =
            Comparator.comparing(path -> path.toString().replace('\\', '/'));

    private final Path folder;
    private final Set<Path> left = new TreeSet<>(BY_PATH);
    private final Map<String, List<Path>> skipped = new TreeMap<>();

    Listing(Path folder) throws IOException {
        this.folder = folder;
        try {
            Files.walkFileTree(
                    folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new Visitor());
        } catch (FileSystemException e) {
            throw refusal(e.getFile() + " cannot be listed; check its permissions and links");
        }
    }

    private final class Visitor extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            if (directory.equals(folder) || !name(directory).startsWith(".")) {
                return FileVisitResult.CONTINUE;
            }
            skip(List.of(directory), "hidden");
            return FileVisitResult.SKIP_SUBTREE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!name(file).startsWith(".")) {
                left.add(file);
            } else if (name(file).contains(".sql")) {
                skip(List.of(file), "hidden");
            }
            return FileVisitResult.CONTINUE;
        }
    }

    static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    static StartupException refusal(String message) {
        return StartupException.usage(message);
    }

    /** The refusal of two migrations that the tool cannot order. */
    static StartupException sameVersion(Path one, Path other) {
        return refusal(
                one
                        + " and "
                        + other
                        + " have the same version; import a folder that has only one of them");
    }

    /** The files that are left, and whose whole name matches. */
    List<Path> named(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return left.stream().filter(file -> pattern.matcher(name(file)).matches()).toList();
    }

    List<Path> take(List<Path> files) {
        files.forEach(left::remove);
        return files;
    }

    void skip(Collection<Path> files, String reason) {
        for (Path file : files) {
            left.remove(file);
            skipped.computeIfAbsent(reason, unused -> new ArrayList<>()).add(file);
        }
    }

    Map<String, List<Path>> skipped() {
        return skipped;
    }
}
