package io.nextval.server.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads from the sources, the poms and {@code .ci} which part of CI runs a test. A test that an
 * assumption skips needs no check here, because such a skip fails CI unless it is listed.
 */
final class TestsOfCi {
    static final String LATER_PART = "it is in a later part";

    private static final Pattern OTHER_PROFILE =
            Pattern.compile(
                    "(?s)<profile>(?:(?!</profile>|<id>(?:all|thorough|queue|postgres-comparison)<).)*+</profile>");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern EXCLUDED_TAGS =
            Pattern.compile("<(?:thorough|ordinary)\\.tags>[^<]*!([\\w-]+)<");
    private static final Pattern ALLOWED_SKIP =
            Pattern.compile("(?m)^(?:quick|thorough)\\s+(\\S+)");
    private static final Pattern CLASS = Pattern.compile("(?m)^(?:public |final )*class ");
    private static final Pattern TEST =
            Pattern.compile(
                    "@(Test|ParameterizedTest|RepeatedTest|TestFactory|Property|Example|FuzzTest)\\b");
    private static final Pattern NIGHTLY = Pattern.compile("(?m)^ *@Tag\\(\"nightly\"\\)");
    private static final Pattern DECLARED_TEST = Pattern.compile("(?m)^ *" + TEST.pattern());

    private final Path root;
    private final List<Path> sources = new ArrayList<>();
    private final String classNames;
    private final List<String> excludedTags;
    private final List<String> allowedSkips;

    TestsOfCi(Path root) throws IOException {
        this.root = root;
        String pom =
                OTHER_PROFILE.matcher(Files.readString(root.resolve("pom.xml"))).replaceAll("");
        for (String module : matches(MODULE, pom)) {
            Path tests = root.resolve(module).resolve("src/test/java");
            if (Files.isDirectory(tests)) {
                try (Stream<Path> files = Files.walk(tests)) {
                    files.forEach(sources::add);
                }
            }
        }
        String run = Files.readString(root.resolve(".ci/run"));
        classNames = run.contains("Soak") ? ".*(Test|IT|Soak)" : ".*(Test|IT)";
        excludedTags = matches(EXCLUDED_TAGS, pom);
        allowedSkips = matches(ALLOWED_SKIP, Files.readString(root.resolve(".ci/allowed-skips")));
    }

    /**
     * The classes with tests that no part runs, because of their name or their module. A tag cannot
     * hide a test: the later parts take every thorough test that the first leaves out. Benchmarks
     * are not tests.
     */
    List<String> classesWithoutAPart() throws IOException {
        List<String> classes = new ArrayList<>();
        for (Path file : testSources(root)) {
            String type = file.getFileName().toString().replace(".java", "");
            if (!type.endsWith("Bench")
                    && !(type.matches(classNames) && sources.contains(file))
                    && DECLARED_TEST.matcher(Files.readString(file)).find()) {
                classes.add(type);
            }
        }
        return classes;
    }

    /**
     * The system tests with the tag {@code nightly} that lack the tag {@code thorough}. They would
     * run among the quick tests.
     */
    List<String> nightlyButNotThorough() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : testSources(root.resolve("backend/tests/system"))) {
            String source = Files.readString(file);
            for (MatchResult tag : NIGHTLY.matcher(source).results().toList()) {
                if (!annotations(source, source.indexOf("{\n", tag.end()))
                        .contains("@Tag(\"thorough\")")) {
                    found.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        return found;
    }

    /** Leaves out the directories in which a build may be writing. */
    static List<Path> testSources(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                if (entry.toString().matches(".*/src/test/java/.*\\.java")) {
                    found.add(entry);
                } else if (Files.isDirectory(entry)
                        && !entry.endsWith("target")
                        && !entry.endsWith(".git")) {
                    found.addAll(testSources(entry));
                }
            }
        }
        return found;
    }

    /**
     * Why the first part does not run a method of the class with this simple name; empty if it
     * does.
     */
    Optional<String> whyNotInTheFirstPart(String type, String method) throws IOException {
        if (!type.matches(classNames)) {
            return Optional.of("CI runs no class of this kind");
        }
        for (Path file : sources) {
            if (file.endsWith(type + ".java")) {
                String source = Files.readString(file);
                int declaration = source.indexOf("void " + method + "(");
                if (declaration >= 0) {
                    return whyNotInTheFirstPart(
                            annotations(source, declaration), name(file), method);
                }
            }
        }
        return Optional.of("no module that CI builds has it");
    }

    private Optional<String> whyNotInTheFirstPart(String annotations, String type, String method) {
        if (!TEST.matcher(annotations).find()) {
            return Optional.of("it is not a test");
        }
        if (annotations.matches("(?s).*@Disabled\\b.*")) {
            return Optional.of("it is disabled");
        }
        if (excludedTags.stream().anyMatch(tag -> annotations.contains("@Tag(\"" + tag + "\")"))) {
            return Optional.of(LATER_PART);
        }
        for (String skip : allowedSkips) {
            if ((type + "#" + method)
                    .matches(Pattern.quote(skip).replace("*", "\\E.*\\Q") + "(#.*)?")) {
                return Optional.of("CI may skip it");
            }
        }
        return Optional.empty();
    }

    /** The text before the class, and the paragraph before the method. */
    private static String annotations(String source, int method) {
        Matcher type = CLASS.matcher(source);
        int start = type.find() ? type.start() : 0;
        return source.substring(0, start)
                + source.substring(Math.max(start, source.lastIndexOf("\n\n", method)), method);
    }

    private static String name(Path file) {
        return file.toString().replaceAll(".*/src/test/java/|\\.java$", "").replace('/', '.');
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
