package io.nextval.queue;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The test classes that one JVM can run: the unit tests of a module, or its other tests.
 *
 * @param module the module's directory, relative to the repository's root
 * @param options the JVM's options, without the class path
 * @param tags JUnit's expression for the tests that run
 */
record Suite(
        Path module, List<String> options, String classPath, String tags, List<TestClass> classes) {
    private static final String DESCRIPTION = "target/queue.properties";
    private static final String SYSTEM_PROPERTY = "-D";
    private static final int DEPTH_MAX = 6;

    /**
     * @param hasAlone whether it has a method that must run alone
     * @param leases whether it leases clusters, which only classes of one job can share
     */
    record TestClass(String name, boolean hasAlone, boolean leases) {}

    /**
     * The suites of all modules that Maven has described.
     *
     * @param names selects classes by their module, a slash and their qualified name
     */
    static List<Suite> findAll(Path root, Selection selection, Pattern names) throws IOException {
        List<Suite> suites = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root, DEPTH_MAX)) {
            for (Path file : files.filter(each -> each.endsWith(DESCRIPTION)).sorted().toList()) {
                suites.addAll(read(root, file, selection, names));
            }
        }
        return suites;
    }

    private static List<Suite> read(Path root, Path file, Selection selection, Pattern names)
            throws IOException {
        Properties description = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            description.load(reader);
        }
        Path module = root.relativize(file.resolveSibling("..").normalize());
        String tags =
                selection.tags(
                        get(description, "thorough.tags"), get(description, "ordinary.tags"));
        List<TestClass> classes =
                classes(
                        file.resolveSibling("test-classes"),
                        name -> names.matcher(module + "/" + name).matches());
        List<Suite> suites = new ArrayList<>();
        for (boolean unit : new boolean[] {true, false}) {
            List<TestClass> some =
                    classes.stream().filter(each -> each.name().endsWith("Test") == unit).toList();
            if (!some.isEmpty()) {
                suites.add(
                        new Suite(
                                module,
                                options(description, unit),
                                get(description, "classpath"),
                                tags,
                                some));
            }
        }
        return suites;
    }

    private static List<String> options(Properties description, boolean unit) {
        String line = get(description, unit ? "unit-test.options" : "integration-test.options");
        List<String> options = new ArrayList<>(List.of(line.strip().split(" +", -1)));
        for (String key : description.stringPropertyNames()) {
            if (key.startsWith(SYSTEM_PROPERTY)) {
                options.add(key + "=" + get(description, key));
            }
        }
        return options;
    }

    private static String get(Properties description, String key) {
        return Objects.requireNonNull(
                description.getProperty(key), () -> DESCRIPTION + " lacks " + key);
    }

    private static List<TestClass> classes(Path directory, Predicate<String> selected)
            throws IOException {
        List<TestClass> classes = new ArrayList<>();
        if (!Files.isDirectory(directory)) {
            return classes;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).sorted().toList()) {
                String name =
                        directory
                                .relativize(file)
                                .toString()
                                .replaceFirst("\\.class$", "")
                                .replace(File.separatorChar, '.');
                if (!name.contains("$") && selected.test(name)) {
                    // The constant pool shows this without a JVM that has the module's class path.
                    String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                    classes.add(
                            new TestClass(
                                    name,
                                    bytes.contains("Lio/nextval/testkit/Alone;"),
                                    bytes.contains("Lio/nextval/testkit/ClusterPool;")));
                }
            }
        }
        return classes;
    }
}
