package io.nextval.integrations.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.integrations.Postgres;
import io.nextval.testkit.Clusters;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Programs whose Hibernate cannot link with the driver's integration, or does not find it. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
final class HibernateSetupsFaultIT {
    private static final String PAGE = "reference/hibernate.md";
    private static final int ROWS = 120;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("hibernate_setups");
    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path classes = Path.of("");
    private final List<Path> jars = new ArrayList<>();
    private final Map<String, String> sources = new HashMap<>();
    private Shop shop;

    @BeforeEach
    void createShop() throws Exception {
        shop = Shop.create(POSTGRES, clusters.start(1));
        jars.add(Programs.postgresDriver());
        sources.put("Parcel", Programs.source("Parcel"));
        sources.put("Store", Programs.source("Store"));
    }

    @ParameterizedTest
    @CsvSource({"org.hibernate, hibernate-5, javax", "org.hibernate.orm, hibernate-6.1, jakarta"})
    void anOldVersionStartsInSilenceAndWarnsOnceWithAWrappingUrl(
            String group, String version, String api) throws Exception {
        jars.addAll(Downloads.library(group, "hibernate-core", version));
        jars.add(Programs.driver());
        sources.replaceAll((name, source) -> source.replace("jakarta.", api + "."));

        assertThat(onClassPath(POSTGRES.url())).isEmpty();
        assertThat(shop.ids("parcel")).hasSize(ROWS).allMatch(id -> id < Shop.FIRST_GLOBAL);

        POSTGRES.execute("TRUNCATE parcel");
        assertUnchecked(onClassPath(withOptimizer()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hibernate-7", "hibernate-8"})
    void aNewVersionWithoutTheServiceFilesWarnsOnce(String version) throws Exception {
        jars.addAll(Downloads.library("org.hibernate.orm", "hibernate-core", version));
        jars.add(Programs.shipped("appserver", "*.jar"));

        assertUnchecked(onClassPath(withOptimizer()));
    }

    @Test
    void aModuleThatDoesNotProvideTheServicesWarnsOnce() throws Exception {
        sources.put(
                "module-info", Programs.block(PAGE, "module shop").replaceAll("provides .*", ""));

        assertUnchecked(onModulePath(withOptimizer(), "Parcel"));
    }

    @Test
    void aModuleThatProvidesTheServicesHasTheChecksAndTheAnnotation() throws Exception {
        sources.put("module-info", Programs.block(PAGE, "module shop"));
        sources.put("Nextval", Programs.block(PAGE, "class Nextval"));
        sources.put("Label", Programs.source("Label"));

        assertThat(onModulePath(shop.wrappingUrl(), "Parcel", "Label")).isEmpty();

        assertThat(shop.optimizers()).contains("pooled 50");
        assertGlobal("parcel");
        assertGlobal("label");
    }

    private String withOptimizer() throws Exception {
        return shop.wrappingUrl() + Programs.block(PAGE, "nextval.optimizer").strip();
    }

    private void assertUnchecked(List<String> warnings) throws SQLException {
        assertThat(shop.optimizers()).contains("pooled 50");
        assertThat(warnings).singleElement().asString().contains(Programs.UNCHECKED, "parcel_seq");
        assertGlobal("parcel");
    }

    private void assertGlobal(String table) throws SQLException {
        assertThat(shop.ids(table)).hasSize(ROWS).allMatch(id -> id > Shop.FIRST_GLOBAL);
    }

    private List<String> onClassPath(String url) throws Exception {
        jars.add(classes);
        Programs.compile(classes, sources, "-cp", Programs.path(jars));
        return store(List.of("-cp", Programs.path(jars), "shop.Store"), url, "Parcel");
    }

    private List<String> onModulePath(String url, String... entities) throws Exception {
        jars.addAll(Downloads.library("org.hibernate.orm", "hibernate-core", "hibernate-6"));
        for (Path jar :
                Downloads.library("jakarta.enterprise", "jakarta.enterprise.cdi-api", "cdi")) {
            if (jars.stream().noneMatch(known -> known.endsWith(jar.getFileName()))) {
                jars.add(jar);
            }
        }
        jars.add(Programs.driver());
        Programs.compile(classes, sources, "-p", Programs.path(jars));
        jars.add(classes);
        List<String> launch =
                List.of(
                        "-p",
                        Programs.path(jars),
                        "--add-modules=ALL-MODULE-PATH",
                        "--add-reads=org.jboss.logging=java.logging", // its descriptor lacks that
                        "-m",
                        "shop/shop.Store");
        return store(launch, url, entities);
    }

    /** Runs the program, and returns the driver's warnings. */
    private List<String> store(List<String> launch, String url, String... entities)
            throws Exception {
        List<String> command = new ArrayList<>();
        command.add(System.getProperty("java.home") + "/bin/java");
        command.add("-XX:TieredStopAtLevel=1");
        command.add("-Duser.language=en");
        command.add("-Djava.util.logging.SimpleFormatter.format=%4$s %3$s %5$s%6$s%n");
        command.addAll(launch);
        command.addAll(List.of(url, shop.clusterUrl(), Integer.toString(ROWS)));
        command.addAll(List.of(entities));
        return Programs.run(new ProcessBuilder(command))
                .lines()
                .filter(line -> line.matches("(WARNING|SEVERE) io.nextval.*"))
                .toList();
    }
}
