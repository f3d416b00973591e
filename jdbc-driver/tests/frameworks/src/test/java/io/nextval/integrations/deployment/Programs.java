package io.nextval.integrations.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nextval.testkit.Distribution;
import io.nextval.testkit.SourceTree;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** Builds and runs the applications of these tests, from resources and from the manual. */
final class Programs {
    static final String UNCHECKED = "Hibernate draws ids without the driver's checks";

    private Programs() {}

    /** Returns the one file of the unpacked distribution that matches. */
    static Path shipped(String directory, String glob) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(
                        Distribution.find().directory().resolve(directory), glob)) {
            return files.iterator().next();
        }
    }

    static Path driver() throws IOException {
        return shipped("lib", "nextval-jdbc-*.jar");
    }

    static Path postgresDriver() throws IOException {
        return shipped("lib", "postgresql-*.jar");
    }

    /** Returns the one code block of a page of the manual that contains the text. */
    static String block(String page, String text) throws IOException {
        List<String> blocks =
                Pattern.compile("(?s)```\\w+\n(.*?)```")
                        .matcher(Files.readString(SourceTree.DOCS.resolve(page)))
                        .results()
                        .map(match -> match.group(1))
                        .filter(block -> block.contains(text))
                        .toList();
        assertThat(blocks).as("blocks of %s with %s", page, text).hasSize(1);
        return blocks.get(0);
    }

    /** Returns the source of a class of the applications. */
    static String source(String name) throws IOException {
        try (InputStream in = Programs.class.getResourceAsStream(name + ".java")) {
            return new String(requireNonNull(in, name).readAllBytes(), UTF_8);
        }
    }

    /** Compiles sources, by the names of their classes, into a directory. */
    static void compile(Path classes, Map<String, String> sources, String... options)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("--release", "17", "-proc:none", "-d", classes.toString()));
        for (Map.Entry<String, String> each : sources.entrySet()) {
            Path file = classes.resolve(each.getKey() + ".java");
            arguments.add(write(file, each.getValue()).toString());
        }
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.out, arguments.toArray(String[]::new))).isZero();
    }

    static Path write(Path file, String text) throws IOException {
        Files.createDirectories(requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    static String path(List<Path> entries) {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Runs a program that must succeed, and returns its output. */
    static String run(ProcessBuilder builder) throws IOException, InterruptedException {
        Path output = Files.createTempFile("nextval-program", ".log");
        Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            int code = process.waitFor();
            String text = Files.readString(output);
            assertThat(code).as(text).isZero();
            return text;
        } finally {
            process.destroyForcibly();
            Files.delete(output);
        }
    }
}
