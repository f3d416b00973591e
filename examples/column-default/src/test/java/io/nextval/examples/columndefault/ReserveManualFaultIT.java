package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.examples.harness.Run;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the commands of the manual's page in order, with inserts in both shards after each. */
@Tag("thorough")
@Tag("nightly")
@Timeout(300)
final class ReserveManualFaultIT {
    private static final Pattern COMMANDS =
            Pattern.compile("(?s)```(?:sh\n|\n(?:\\* ){5})(.*?)```");

    @RegisterExtension final Deployments deployments = new Deployments();

    @Test
    void thePageLeadsFromTheImportToTheWayBack(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 3);
        Database eu = shard(deployment, "bigserial");
        Database us = shard(deployment, "int GENERATED ALWAYS AS IDENTITY (START 5000)");
        Files.createSymbolicLink(
                directory.resolve("examples"), Distribution.find().directory().resolve("examples"));
        String page = Files.readString(SourceTree.DOCS.resolve("develop/column-default.md"));
        List<String> blocks = COMMANDS.matcher(page).results().map(each -> each.group(1)).toList();
        assertThat(blocks.get(0)).startsWith("nextval import").contains("--caps");

        List<Long> ids = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (String block : blocks) {
            String commands =
                    block.replace("//eu/", "//127.0.0.1:" + eu.server().port() + "/")
                            .replace("//us/", "//127.0.0.1:" + us.server().port() + "/")
                            .replace(" --from-password", "")
                            .replaceAll("-h (eu|us)", "-p \\$$1")
                            .replace("in eu us", "in $eu $us")
                            .replace("-h $host", "-p $host")
                            .replace("-v hosts=h1,h2,h3 -v ports=5432", deployment.addresses());
            String ports = "eu=%d us=%d; export PGPORT=$eu\n";
            errors.add(
                    run(
                            deployment,
                            directory,
                            ports.formatted(eu.server().port(), us.server().port()) + commands));
            ids.addAll(eu.insert(50));
            ids.addAll(us.insert(50));
        }

        assertThat(String.join("", errors)).doesNotContain("uncapped");
        assertThat(ids).doesNotHaveDuplicates().contains(2_000_002L, 1_000_000_000L);
        assertThat(ids)
                .as("from the first block of each shard, which the prefetch has kept")
                .filteredOn(id -> id > 105_000 && id < 108_000)
                .hasSize(3 * 2 * 50);
        assertThat(us.number("SELECT count(*) FROM pg_foreign_server")).isZero();
    }

    @Test
    void theSetUpRefusesAnImportWithoutCaps(@TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(Version.NEWEST, directory, 1);
        Database shop = shard(deployment, "bigserial");
        String command = "nextval import --from 'jdbc:" + shop.uri() + "' --margin 0";

        assertThat(run(deployment, directory, command)).contains("created");

        deployment.install(shop);
        shop.refuses(
                "CALL id_reserve.take_over('orders', 'id', 'orders_id_seq')",
                "55000",
                "not capped");
    }

    private static Database shard(Deployment deployment, String type) throws Exception {
        Server server = deployment.startServer("");
        server.run("createdb shop");
        Database shop = server.database("shop");
        shop.execute("CREATE TABLE orders (id " + type + " PRIMARY KEY, item text)");
        shop.insert(10);
        return shop;
    }

    /** Returns what the commands, which must all succeed, write to the standard error. */
    private static String run(Deployment deployment, Path directory, String commands)
            throws Exception {
        Run run =
                Run.of(
                        "set -e; PATH=$DISTRIBUTION/bin:$PATH\n" + commands,
                        directory,
                        Map.of(
                                "DISTRIBUTION", Distribution.find().directory().toString(),
                                "NEXTVAL_URL", deployment.cluster().url(),
                                "PASSWORD", "a long one",
                                "PGHOST", "127.0.0.1",
                                "PGUSER", "postgres"));
        assertThat(run.exitCode()).as("%s%n%s%s", commands, run.output(), run.errors()).isZero();
        return run.errors();
    }
}
