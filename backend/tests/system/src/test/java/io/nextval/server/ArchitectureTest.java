package io.nextval.server;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Checks the dependencies between modules and packages, and the banned APIs. */
@Timeout(120)
@Tag("thorough")
final class ArchitectureTest {
    private static final String SERVER = "io.nextval.server.";

    private static final String RULES = "io.nextval.rules";

    /** The server's components in layers, lowest first. Each may use only those before it. */
    private static final List<String> LAYERS =
            List.of(
                    "command",
                    "state",
                    "text",
                    "migration",
                    "threads",
                    "config",
                    "security.auth",
                    "security.tls",
                    "sockets",
                    "instruments",
                    "consensus.internals",
                    "consensus.transport",
                    "consensus.election",
                    "consensus.disk",
                    "consensus.replication",
                    "consensus.storage",
                    "consensus.migration",
                    "consensus.peers",
                    "consensus.timing",
                    "consensus.proposal",
                    "consensus.raft",
                    "cluster",
                    "status",
                    "query",
                    "endpoint.listener",
                    "endpoint.binary",
                    "execution",
                    "endpoint.gateway",
                    "endpoint.postgres",
                    "endpoint.http",
                    "prometheus",
                    "auditreport",
                    "statuspage",
                    "node",
                    "embedded",
                    "cli");

    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .withImportOption(location -> !location.contains("testkit"))
                    .withImportOption(location -> !location.contains("/test-queue/"))
                    .importPackages("io.nextval");

    /**
     * One cycle is part of the released API: {@code NextvalSequence} names its generators, and they
     * use the internal packages, which read the annotation.
     */
    @Test
    void driverPackagesHaveNoCycles() {
        JavaClasses driver =
                CLASSES.that(
                        JavaClass.Predicates.resideOutsideOfPackages(
                                "io.nextval.server..", "io.nextval.sql..", "..shaded.."));
        assertThat(driver.containPackage("io.nextval.hibernate.mapping")).isTrue();
        slices().matching("io.nextval.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        JavaClass.Predicates.resideInAPackage("io.nextval.hibernate.*"),
                        DescribedPredicate.<JavaClass>describe(
                                "the annotation or its Period",
                                type ->
                                        type.getBaseComponentType()
                                                .getName()
                                                .matches(
                                                        "io\\.nextval\\.hibernate\\.NextvalSequence(\\$Period)?")))
                .check(driver);
    }

    /** It may start a thread for each task; {@code Background} reuses its threads. */
    @Test
    void serverDoesNotUseTheDefaultExecutorOfFutures() {
        noClasses()
                .that()
                .resideInAPackage(SERVER + ".")
                .and()
                .resideOutsideOfPackage(SERVER + "cli..")
                .should()
                .callMethodWhere(
                        DescribedPredicate.describe(
                                "the executor is the default",
                                ArchitectureTest::usesDefaultExecutor))
                .check(CLASSES);
    }

    /** The JDK silently cancels a periodic task at its first failure. */
    @Test
    void periodicTasksAreScheduledInOnePlace() {
        noClasses()
                .that()
                .resideInAPackage(SERVER + ".")
                .and()
                .resideOutsideOfPackage(SERVER + "threads..")
                .should()
                .callMethodWhere(
                        DescribedPredicate.describe(
                                "it schedules a periodic task",
                                call ->
                                        call.getName()
                                                .matches(
                                                        "scheduleWithFixedDelay|scheduleAtFixedRate")))
                .check(CLASSES);
    }

    /**
     * An embedded node also runs on Windows. These classes handle what differs there: no directory
     * can be opened, no mapped file deleted, and files have no POSIX attributes.
     */
    @Test
    void onlyClassesThatHandleWindowsUsePosixFileOperations() {
        noClasses()
                .that()
                .resideInAPackage(SERVER + ".")
                .and()
                .resideOutsideOfPackage(SERVER + "cli..")
                .and()
                .haveNameNotMatching(
                        ".*\\.(Fsync|DurableVotes|SpareVote|SnapshotFiles|UnsyncedTail|StoredLog"
                                + "|DiskWatch|DataDirectory|DirectoryPermissions"
                                + "|CertificateReloader)")
                .should()
                .callMethodWhere(
                        DescribedPredicate.describe(
                                "it behaves differently on Windows",
                                call ->
                                        call.getTarget()
                                                .getFullName()
                                                .matches(
                                                        "java\\.nio\\..*(Posix|FileChannel\\.(force|map)"
                                                                + "|Files\\.([gs]etAttribute|create\\w*Link)).*")))
                .check(CLASSES);
    }

    /** Otherwise the check at start-up would miss a member. */
    @Test
    void consensusUsesReflectionInOnePackage() {
        noClasses()
                .that()
                .resideInAPackage(SERVER + "consensus..")
                .and()
                .resideOutsideOfPackage(SERVER + "consensus.internals..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.lang.reflect..", "java.lang.invoke..")
                .check(CLASSES);
    }

    private static boolean usesDefaultExecutor(JavaMethodCall call) {
        return call.getTargetOwner().isAssignableTo(CompletionStage.class)
                && call.getName().matches(".*Async|delayedExecutor")
                && call.getTarget().getRawParameterTypes().stream()
                        .noneMatch(type -> type.isEquivalentTo(Executor.class));
    }

    /** The rules are part of the driver's jar, which may have no dependency. */
    @Test
    void sqlDependsOnNothingElseOfNextval() {
        noClasses()
                .that()
                .resideInAnyPackage("io.nextval.sql..")
                .should()
                .dependOnClassesThat(
                        JavaClass.Predicates.resideInAPackage("io.nextval..")
                                .and(
                                        JavaClass.Predicates.resideOutsideOfPackages(
                                                "io.nextval.sql..", RULES)))
                .check(CLASSES);
        classes()
                .that()
                .resideInAPackage(RULES)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", RULES)
                .check(CLASSES);
    }

    /** Its pom excludes Calcite. Of the statements, it uses the values that its commands carry. */
    @Test
    void theStateMachineNeedsNoParser() {
        noClasses()
                .that()
                .resideInAnyPackage(SERVER + "state..", SERVER + "command..")
                .should()
                .dependOnClassesThat(
                        JavaClass.Predicates.resideInAnyPackage(
                                        "io.nextval.sql..", "org.apache.calcite..")
                                .and(
                                        JavaClass.Predicates.resideOutsideOfPackages(
                                                "io.nextval.sql.model", "io.nextval.sql.error"))
                                .and(
                                        DescribedPredicate.not(
                                                HasName.Predicates.nameMatching(
                                                        ".*\\.statement\\.(AdvanceCounters|AlterCounters|AlterSequenceQuota)(\\$.*)?"))))
                .check(CLASSES);
        classes()
                .that()
                .resideInAnyPackage("io.nextval.sql.model", "io.nextval.sql.error")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "javax.crypto..",
                        "org.jspecify..",
                        RULES,
                        "io.nextval.sql.model",
                        "io.nextval.sql.error")
                .check(CLASSES);
    }

    @Test
    void componentsUseOnlyLowerLayers() {
        for (JavaClass type : CLASSES) {
            if (type.getPackageName().startsWith(SERVER)
                    && !type.getSimpleName().equals("package-info")) {
                assertThat(LAYERS)
                        .as("the layer of %s", type.getName())
                        .anyMatch(layer -> type.getName().startsWith(SERVER + layer + "."));
            }
        }
        for (int i = 0; i < LAYERS.size() - 1; i++) {
            noClasses()
                    .that()
                    .resideInAPackage(SERVER + LAYERS.get(i) + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packages(LAYERS.subList(i + 1, LAYERS.size())))
                    .check(CLASSES);
        }
    }

    @Test
    void endpointsDoNotBypassExecution() {
        noClasses()
                .that()
                .resideInAPackage(SERVER + "endpoint..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        packages(List.of("state", "consensus", "cluster", "query", "execution")))
                .check(CLASSES);
    }

    /** Each package counts by itself, so a cycle between a package and its parent fails too. */
    @Test
    void packagesHaveNoCycles() {
        slices().matching(SERVER + "(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** The tables of the state are public only for each other; recovery has one class for them. */
    @Test
    void onlyTheStateUsesItsTables() {
        noClasses()
                .that()
                .resideInAPackage("io.nextval.server..")
                .and()
                .resideOutsideOfPackage(SERVER + "state..")
                .should()
                .dependOnClassesThat(
                        JavaClass.Predicates.resideInAnyPackage(
                                        packages(
                                                List.of(
                                                        "state.access",
                                                        "state.accounts",
                                                        "state.blocks",
                                                        "state.catalog",
                                                        "state.clients",
                                                        "state.collection",
                                                        "state.keys",
                                                        "state.sequences")))
                                .and(
                                        DescribedPredicate.not(
                                                JavaClass.Predicates.simpleName(
                                                        "OfflineTransfers"))))
                .check(CLASSES);
    }

    /** The meaning of these fields depends on the task, and only its view knows it. */
    @Test
    void tasksReadTheirFindingsThroughTypedViews() {
        noClasses()
                .that()
                .resideOutsideOfPackage(SERVER + "command..")
                .should()
                .callCodeUnitWhere(
                        DescribedPredicate.<JavaCall<?>>describe(
                                "it creates a Finding or reads its untyped fields",
                                call ->
                                        call.getTargetOwner()
                                                        .getName()
                                                        .equals(SERVER + "command.value.Finding")
                                                && call.getName()
                                                        .matches(
                                                                "<init>|count|names|notOwned|passedOver|limit")))
                .check(CLASSES);
    }

    /** Applying an entry must give the same result on every node and in every replay. */
    @ParameterizedTest
    @ValueSource(strings = {SERVER + "state..", SERVER + "command.."})
    void replicatedStateIsAPureFunctionOfTheLog(String pure) {
        noClasses()
                .that()
                .resideInAPackage(pure)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.io..",
                        "java.net..",
                        "java.nio.channels..",
                        "java.nio.file..",
                        "java.time..",
                        "java.util.concurrent..",
                        "org.apache.ratis..",
                        "org.slf4j..")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.util\\.(Random|SplittableRandom|Locale|Timer)")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.lang\\.(Thread|ThreadLocal|Process|Runtime)(\\$.*)?")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "getenv", String.class)
                .orShould()
                .callMethod(System.class, "getProperty", String.class)
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callMethod(UUID.class, "randomUUID")
                .orShould()
                .callMethod(System.class, "identityHashCode", Object.class)
                .check(CLASSES);
    }

    /**
     * These packages may calculate with dates, but not read a clock, a time zone or the default
     * locale. Only a leader generates a secret, before it writes the command. {@code Ff1} keeps a
     * cipher for each thread.
     */
    @ParameterizedTest
    @ValueSource(strings = {RULES, "io.nextval.sql.model", "io.nextval.sql.error"})
    void whatTheStateMachineCallsIsPureToo(String pure) {
        noClasses()
                .that()
                .resideInAPackage(pure)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java\\.io\\.(?!ByteArrayOutputStream$).*"
                                + "|java\\.time\\.(?!(LocalDate|Month|DayOfWeek|DateTimeException|chrono\\.ChronoLocalDate|temporal\\..*)$).*"
                                + "|java\\.(net|nio\\.channels|nio\\.file|util\\.concurrent)\\..*"
                                + "|java\\.util\\.(Random|SplittableRandom|Timer|Date|Calendar|TimeZone)"
                                + "|java\\.lang\\.(Thread|Process|Runtime)")
                .orShould()
                .callMethodWhere(
                        DescribedPredicate.describe(
                                "its result depends on the machine or the moment",
                                call ->
                                        call.getTarget()
                                                .getFullName()
                                                .matches(
                                                        "java\\..*\\.(now|currentTimeMillis|nanoTime|getenv|getProperty|getDefault|random|randomUUID|identityHashCode)\\(.*"
                                                                + "|java\\.lang\\.String\\.to(Lower|Upper)Case\\(\\)")))
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage(pure)
                .and()
                .doNotHaveSimpleName("Secret")
                .should()
                .dependOnClassesThat()
                .haveSimpleName("SecureRandom")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage(pure)
                .and()
                .doNotHaveSimpleName("Ff1")
                .should()
                .dependOnClassesThat()
                .haveSimpleName("ThreadLocal")
                .check(CLASSES);
    }

    /** The simulation runs these classes in one thread, and a seed must repeat its run. */
    @Test
    void theControlPlaneDecidesWithoutClocksAndThreads() {
        noClasses()
                .that()
                .resideInAnyPackage(packages(List.of("cluster.health", "cluster.planner")))
                .or()
                .haveNameMatching(
                        ".*\\.(Controller|ActionExecutor|GroupLayout|VoterReplacement|TwoPhaseCommit|TransferCoordinator)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java\\.lang\\.(System|Thread|Runtime)|java\\.time\\.(Clock|Instant)|java\\.(io|net)\\..*"
                                + "|.*(Random|Executor|Executors|ExecutorService|RaftNode|GroupReplica)(?<!ActionExecutor)"
                                + "|io\\.nextval\\.server\\.threads\\..*|org\\.apache\\.ratis\\..*")
                .orShould()
                .callMethodWhere(
                        DescribedPredicate.describe(
                                "it blocks, or uses a timer or a system property",
                                call ->
                                        call.getName().matches("get(Long|Integer)")
                                                || (call.getTargetOwner()
                                                                .isAssignableTo(
                                                                        CompletionStage.class)
                                                        && call.getName()
                                                                .matches(
                                                                        "get|join|.*Async|.*Timeout"))))
                .check(CLASSES);
    }

    @Test
    void eachLibraryIsUsedOnlyInItsOwnPackage() {
        Map<String, List<String>> homes =
                Map.ofEntries(
                        Map.entry("org.apache.ratis..", List.of("consensus")),
                        Map.entry(
                                "io.netty.channel..",
                                List.of(
                                        "consensus",
                                        "endpoint",
                                        "security.tls",
                                        "sockets",
                                        "threads")),
                        Map.entry("io.netty.bootstrap..", List.of("consensus", "endpoint")),
                        Map.entry("com.ongres..", List.of("security.auth")),
                        Map.entry("picocli..", List.of("cli")),
                        Map.entry("de.siegmar..", List.of("cli")),
                        Map.entry("org.apache.poi..", List.of("cli.workbook")),
                        Map.entry("com.zaxxer..", List.of("cli.number")),
                        Map.entry("org.jline..", List.of("cli")),
                        Map.entry("org.HdrHistogram..", List.of("cli")),
                        Map.entry("io.prometheus..", List.of("prometheus")),
                        Map.entry("org.apache.calcite..", List.of("query")),
                        Map.entry("com.google.common..", List.of("query")));
        homes.forEach(
                (library, packages) ->
                        noClasses()
                                .that()
                                .resideInAPackage("io.nextval.server..")
                                .and()
                                .resideOutsideOfPackages(packages(packages))
                                .should()
                                .dependOnClassesThat()
                                .resideInAPackage(library)
                                .check(CLASSES));
    }

    @Test
    void onlyTheCommandLineEndsTheProcessOrPrints() {
        noClasses()
                .that()
                .resideOutsideOfPackage(SERVER + "cli..")
                .and()
                .doNotHaveFullyQualifiedName(Main.class.getName())
                .and()
                .resideOutsideOfPackage("io.nextval.sql.parser..")
                .should()
                .callMethod(System.class, "exit", int.class)
                .orShould()
                .callMethod(Runtime.class, "halt", int.class)
                .orShould()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .orShould()
                .callMethod(Throwable.class, "printStackTrace")
                .check(CLASSES);
    }

    @Test
    void serverLogsThroughSlf4jOnly() {
        noClasses()
                .that()
                .resideInAPackage("io.nextval.server..")
                .and()
                .haveNameNotMatching(".*\\.QuietLog.*") // sets levels, and logs nothing
                .and()
                .haveNameNotMatching(
                        ".*\\.DatabaseLogin") // a DataSource must name that logger's type
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.util.logging..", "org.apache.commons.logging..")
                .check(CLASSES);
    }

    /** A test waits for a condition, never for a fixed time. */
    @Test
    void testsDoNotSleep() {
        JavaClasses tests =
                new ClassFileImporter()
                        .importPaths(
                                Stream.of(
                                                "tests/system",
                                                "state-machine",
                                                "server",
                                                "invoices",
                                                "cli",
                                                "tests/testkit")
                                        .map(
                                                module ->
                                                        SourceTree.BACKEND.resolve(
                                                                module + "/target/test-classes"))
                                        .filter(Files::exists)
                                        .toList());
        noClasses().should().callMethod(Thread.class, "sleep", long.class).check(tests);
        noClasses()
                .should()
                .callMethod(Thread.class, "sleep", long.class)
                .check(new ClassFileImporter().importPackages("io.nextval.testkit"));
    }

    private static String[] packages(List<String> components) {
        return components.stream().map(name -> SERVER + name + "..").toArray(String[]::new);
    }
}
