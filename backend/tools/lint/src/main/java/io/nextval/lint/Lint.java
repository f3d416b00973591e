package io.nextval.lint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Checks the files that Maven has compiled, with the class path of their module's tests. {@code
 * .ci/lint} starts it in the repository's root. Used by one thread.
 */
public final class Lint {
    private static final int EXIT_USAGE = 2;

    private static final String DESCRIPTION = "target/queue.properties";
    private static final String COMPILATIONS = "target/maven-status/maven-compiler-plugin";

    /** Several modules compile the shared test helpers. */
    private final Set<String> checked = new HashSet<>();

    private boolean failed;

    private Lint() {}

    /** Takes the directories of modules, or none for all. Exits with 1 if a check has failed. */
    public static void main(String[] args) throws IOException {
        List<Path> modules =
                args.length > 0 ? Stream.of(args).map(Path::of).toList() : modulesIn(Path.of("."));
        Lint lint = new Lint();
        for (Path module : modules) {
            lint.checkModule(module);
        }
        if (lint.checked.isEmpty()) {
            refuse("there is no source file to check; name a module such as backend/cli");
        }
        System.out.println(
                "Error Prone on "
                        + lint.checked.size()
                        + " files: "
                        + (lint.failed ? "FAILED" : "ok"));
        System.exit(lint.failed ? 1 : 0);
    }

    private void checkModule(Path module) throws IOException {
        if (!Files.exists(module.resolve(DESCRIPTION))) {
            refuse(
                    module
                            + " is not the directory of a module that was built; correct the name, or run mvn -B -ntp -Pall,thorough,queue -DskipTests package");
        }
        Properties description = new Properties();
        try (Reader reader = Files.newBufferedReader(module.resolve(DESCRIPTION))) {
            description.load(reader);
        }
        if (Boolean.parseBoolean(description.getProperty("errorprone.skip"))) {
            System.out.println(module + " is left out: its pom sets errorprone.skip");
            return;
        }
        for (Path list : sourceLists(module)) {
            List<String> sources = new ArrayList<>(Files.readAllLines(list));
            sources.removeAll(checked);
            checked.addAll(sources);
            if (!sources.isEmpty() && !passes(sources, description)) {
                failed = true;
            }
        }
    }

    private static boolean passes(List<String> sources, Properties description) throws IOException {
        List<String> options =
                List.of(
                        "--release=17",
                        "--class-path=" + description.getProperty("classpath"),
                        // The compiler's class loader delegates to that of this JVM, which keeps
                        // the classes.
                        "--processor-path=" + System.getProperty("java.class.path"),
                        "-proc:none",
                        "-Xlint:-removal", // the build checks the compiler's own warnings
                        "-XDcompilePolicy=simple",
                        "--should-stop=ifError=FLOW",
                        "--should-stop=ifNoError=FLOW", // writes no class file
                        "-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true "
                                + description.getProperty("errorprone.options", ""));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            // With -Werror, the compiler would stop at the first file that has a warning.
            DiagnosticCollector<JavaFileObject> findings = new DiagnosticCollector<>();
            boolean compiles =
                    compiler.getTask(
                                    null,
                                    files,
                                    findings,
                                    options,
                                    null,
                                    files.getJavaFileObjectsFromStrings(sources))
                            .call();
            findings.getDiagnostics()
                    .forEach(finding -> System.err.println(prefix(finding.getKind()) + finding));
            return compiles
                    && findings.getDiagnostics().stream()
                            .allMatch(finding -> finding.getKind() == Diagnostic.Kind.NOTE);
        }
    }

    /** The summary of {@code .ci/run} quotes the lines that begin like Maven's errors. */
    private static String prefix(Diagnostic.Kind kind) {
        return kind == Diagnostic.Kind.NOTE ? "" : "[ERROR] ";
    }

    /** Does not enter the build's directories, in which running tests create and delete files. */
    private static List<Path> modulesIn(Path directory) throws IOException {
        List<Path> modules = new ArrayList<>();
        if (Files.exists(directory.resolve(DESCRIPTION))) {
            modules.add(directory);
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path child : files.filter(Files::isDirectory).sorted().toList()) {
                if (Stream.of("target", "src", ".git").noneMatch(child::endsWith)) {
                    modules.addAll(modulesIn(child));
                }
            }
        }
        return modules;
    }

    /** Maven's lists of the files that it has compiled: one for the code, one for its tests. */
    private static List<Path> sourceLists(Path module) throws IOException {
        if (!Files.isDirectory(module.resolve(COMPILATIONS))) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(module.resolve(COMPILATIONS))) {
            return files.filter(file -> file.endsWith("inputFiles.lst")).sorted().toList();
        }
    }

    private static void refuse(String problem) {
        System.err.println(problem);
        System.exit(EXIT_USAGE);
    }
}
