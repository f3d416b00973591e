package io.nextval.integrations.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.integrations.Postgres;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The manual's recipes on Tomcat's own distribution, with Hibernate in the web application. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
final class TomcatFaultIT {
    @RegisterExtension static final Postgres POSTGRES = new Postgres("tomcat");
    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path home = Path.of("");
    private TestCluster cluster;
    private Shop shop;
    private String context;

    @BeforeEach
    void deploy() throws Exception {
        Downloads.unpack("org.apache.tomcat", "tomcat", "tomcat-archive", home);
        copy(Programs.postgresDriver(), "lib");
        cluster = clusters.start(1);
        shop = Shop.create(POSTGRES, cluster);
        context = shop.localize(Programs.block(Server.PAGE, "<Context>"));

        List<Path> jars =
                new ArrayList<>(
                        Downloads.library("org.hibernate.orm", "hibernate-core", "hibernate-6"));
        for (Path jar : jars) {
            copy(jar, "apps/shop/WEB-INF/lib");
        }
        jars.add(home.resolve("lib/servlet-api.jar"));
        Programs.compile(
                home.resolve("apps/shop/WEB-INF/classes"),
                Map.of(
                        "Parcel", Programs.source("Parcel"),
                        "TomcatDesk", Programs.source("TomcatDesk")),
                "-cp",
                Programs.path(jars));
    }

    @Test
    void theDriverInTheServerRollsBackAndOutlastsAnOutage() throws Exception {
        Server.install(home, "CATALINA_HOME");
        String parameters = Programs.block(Server.PAGE, "nextval.optimizer").strip();
        context = context.replace("sequences=*", "sequences=*" + parameters);
        try (Server server = start()) {
            server.assertRollsBack(shop);
            server.assertOutlastsAnOutage(shop, cluster);
            server.assertFailsBeforeThePoolTimesOut();
            assertThat(server.warningsOfMissingChecks()).hasSize(1);
        }
    }

    @Test
    void theDriverInTheApplicationAlsoChecksTheOptimizer() throws Exception {
        copy(Programs.driver(), "apps/shop/WEB-INF/lib");
        assertThat(context).doesNotContain("nextval.optimizer");
        try (Server server = start()) {
            server.assertRollsBack(shop);
            assertThat(shop.optimizers()).contains("pooled 50");
            server.assertOutlastsAnOutage(shop, cluster);
            assertThat(server.warningsOfMissingChecks()).isEmpty();
        }
    }

    @Test
    void theDriverInBothPlacesWarnsThatTheChecksAreMissing() throws Exception {
        context = context.replace("sequences=*", "sequences=*&amp;nextval.optimizer=pooled");
        copy(Programs.driver(), "lib");
        copy(Programs.driver(), "apps/shop/WEB-INF/lib");
        try (Server server = start()) {
            server.store("shop", "Parcel", 200, "commit");
            assertThat(server.warningsOfMissingChecks()).hasSize(1);
        }
    }

    @Test
    void anApplicationWithTheUrlOfItsDatabaseIsNotAffected() throws Exception {
        Server.install(home, "CATALINA_HOME");
        context =
                context.replace("io.nextval.jdbc.NextvalDriver", "org.postgresql.Driver")
                        .replaceFirst("jdbc:nextval:[^\"]*", POSTGRES.url());
        try (Server server = start()) {
            server.store("shop", "Parcel", 3, "commit");
            assertThat(shop.ids("parcel")).containsExactlyInAnyOrder(1L, 2L, 3L);
        }
    }

    private void copy(Path jar, String directory) throws IOException {
        Files.copy(
                jar, Files.createDirectories(home.resolve(directory)).resolve(jar.getFileName()));
    }

    /** Listens on one port of this machine, and leaves out Tomcat's sample applications. */
    private Server start() throws IOException {
        Programs.write(home.resolve("apps/shop/META-INF/context.xml"), context);
        int port = FreePorts.next();
        Path settings = home.resolve("conf/server.xml");
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replace("port=\"8005\"", "port=\"-1\"")
                        .replace("port=\"8080\"", "address=\"127.0.0.1\" port=\"" + port + '"')
                        .replace("appBase=\"webapps\"", "appBase=\"apps\""));
        return new Server(home, port, "Server startup in", "sh", "bin/catalina.sh", "run");
    }
}
