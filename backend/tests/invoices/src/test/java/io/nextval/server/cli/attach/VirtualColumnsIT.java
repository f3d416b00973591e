package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** {@code nextval attach} on the PostgreSQL 18 whose client is in {@code nextval.psql}. */
@Tag("nightly")
final class VirtualColumnsIT extends AttachFixture {
    private final int port = FreePorts.next();

    @Override
    AutoCloseable startServer(Path in) throws Exception {
        String psql = System.getProperty("nextval.psql");
        assumeTrue(psql != null, "no psql in -Dnextval.psql");
        String data = in.resolve("postgres").toString();
        control(psql, "init", "-D", data, "-o", "-N -A trust -U postgres");
        String options = "-F -h 127.0.0.1 -k . -p " + port;
        control(psql, "start", "-D", data, "-l", data + "/log", "-o", options);
        return () -> control(psql, "stop", "-D", data, "-m", "immediate");
    }

    /** PostgreSQL refuses to run as root. */
    private static void control(String psql, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("unshare", "-U"));
        }
        command.add(Path.of(psql).resolveSibling("pg_ctl").toString());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Override
    String createDatabase(String name) throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:" + port + "/%s?user=postgres";
        Sql.execute(url.formatted("postgres"), "CREATE DATABASE " + name);
        return url.formatted(name);
    }

    @Test
    void indexesTheExpressionsOfVirtualColumns() throws Exception {
        Site site = empty("virtual");
        site.execute(
                """
                CREATE TABLE invoice (id bigserial PRIMARY KEY, meta jsonb NOT NULL, made timestamp DEFAULT '2026-01-02', code text,
                    tenant text GENERATED ALWAYS AS (meta ->> 'tenant') VIRTUAL,
                    issued_on date GENERATED ALWAYS AS (made) VIRTUAL,
                    is_sale boolean GENERATED ALWAYS AS (meta ->> 'kind' IS NULL) VIRTUAL,
                    is_final boolean GENERATED ALWAYS AS (meta ->> 'draft' IS NULL) VIRTUAL)""");
        site.apply(YEARLY, "--when=is_final", "--where=invoice.is_sale");
        assertThat(site.migration(site.option())).isEmpty();

        site.execute(
                """
                INSERT INTO invoice (meta) VALUES ('{"tenant": "a"}'), ('{"tenant": "b"}'),
                    ('{"tenant": "a", "draft": 1}'), ('{"tenant": "a", "kind": 1}'), ('{"tenant": "a"}')""");
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-1", "", "", "INV-2026-2");
        site.audit(0);
        assertDuplicate(
                site,
                "SET nextval.correction = 'on'; UPDATE invoice SET code = 'INV-2026-1' WHERE id = 5");

        site.execute("ALTER DATABASE virtual SET enable_seqscan = off");
        assertThat(
                        site.rows(
                                "EXPLAIN SELECT id FROM invoice WHERE code IS NULL AND is_final ORDER BY issued_on, id"))
                .anyMatch(line -> line.contains("nextval_invoice_due_"))
                .noneMatch(line -> line.contains("Sort"));
    }
}
