package io.nextval.integrations.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.integrations.Postgres;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The manual's recipe on WildFly's own distribution, with its Hibernate and JTA. */
@Timeout(400)
@Tag("thorough")
@Tag("nightly")
final class WildFlyFaultIT {
    private static final String POSTGRES_MODULE =
            """
            <module xmlns="urn:jboss:module:1.9" name="org.postgresql">
              <resources><resource-root path="postgresql.jar"/></resources>
              <dependencies><module name="java.se"/></dependencies>
            </module>
            """;
    private static final String PERSISTENCE =
            """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>java:/jdbc/shop</jta-data-source>
                <properties><property name="nextval.url" value="%s"/></properties>
              </persistence-unit>
            </persistence>
            """;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("wildfly");
    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path home = Path.of("");

    @Test
    void theModuleRollsBackChecksTheOptimizerAndOutlastsAnOutage() throws Exception {
        TestCluster cluster = clusters.start(1);
        Shop shop = Shop.create(POSTGRES, cluster);
        install(shop);
        Programs.write(
                deploy(shop, "Parcel", "Label").resolve("WEB-INF/jboss-deployment-structure.xml"),
                Programs.block(Server.PAGE, "<jboss-deployment-structure>"));

        try (Server server = start()) {
            server.assertRollsBack(shop);
            assertThat(shop.optimizers()).contains("pooled 50");
            server.store("shop", "Label", 1, "commit");
            assertThat(shop.ids("label")).containsExactly(Shop.FIRST_GLOBAL + 1);
            server.assertOutlastsAnOutage(shop, cluster);
            assertThat(server.warningsOfMissingChecks()).isEmpty();
        }
    }

    @Test
    void refusesToDrawIfTheApplicationDoesNotImportTheModule() throws Exception {
        Shop shop = Shop.create(POSTGRES, clusters.start(1));
        install(shop);
        deploy(shop, "Parcel");

        try (Server server = start()) {
            assertThat(server.request("shop", "Parcel", 1, "commit").statusCode()).isEqualTo(500);
            assertThat(server.log()).contains("without the driver's checks", "nextval.optimizer=");
            assertThat(shop.ids("parcel")).isEmpty();
        }
    }

    private void install(Shop shop) throws IOException, InterruptedException {
        Downloads.unpack("org.wildfly", "wildfly-dist", "wildfly", home);
        Path postgres = home.resolve("modules/org/postgresql/main");
        Programs.write(postgres.resolve("module.xml"), POSTGRES_MODULE);
        Files.copy(Programs.postgresDriver(), postgres.resolve("postgresql.jar"));

        Server.install(home, "JBOSS_HOME");
        Programs.write(
                home.resolve("modules/io/nextval/main/module.xml"),
                Programs.block(Server.PAGE, "<resources>"));
        String source = shop.localize(Programs.block(Server.PAGE, "<datasource "));
        Path settings = home.resolve("standalone/configuration/standalone.xml");
        Files.writeString(
                settings,
                Files.readString(settings).replace("<drivers>", source.replace("</drivers>", "")));
    }

    private Path deploy(Shop shop, String... entities) throws IOException {
        Path war = home.resolve("standalone/deployments/shop.war");
        Map<String, String> sources = new HashMap<>();
        sources.put("WildFlyDesk", Programs.source("WildFlyDesk"));
        for (String entity : entities) {
            sources.put(entity, Programs.source(entity));
        }
        List<Path> jars = new ArrayList<>(List.of(Programs.driver()));
        try (Stream<Path> files = Files.walk(home.resolve("modules/system/layers/base/jakarta"))) {
            files.filter(file -> file.toString().endsWith(".jar")).forEach(jars::add);
        }
        Programs.compile(war.resolve("WEB-INF/classes"), sources, "-cp", Programs.path(jars));
        Programs.write(
                war.resolve("WEB-INF/classes/META-INF/persistence.xml"),
                PERSISTENCE.formatted(shop.clusterUrl()));
        Files.createFile(war.resolveSibling("shop.war.dodeploy"));
        return war;
    }

    private Server start() throws IOException {
        List<Integer> ports = FreePorts.next(3);
        return new Server(
                home,
                ports.get(0),
                "services are lazy, passive or on-demand",
                "sh",
                "bin/standalone.sh",
                "-Djboss.http.port=" + ports.get(0),
                "-Djboss.https.port=" + ports.get(1),
                "-Djboss.management.http.port=" + ports.get(2));
    }
}
