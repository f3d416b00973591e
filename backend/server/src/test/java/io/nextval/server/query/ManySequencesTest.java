package io.nextval.server.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.sql.Parser;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Queries read no more of very many sequences than they need, and give the same. */
@Timeout(240)
final class ManySequencesTest {
    private static final List<String> NARROW =
            List.of(
                    "SELECT * FROM nextval.sequences ORDER BY schema, name LIMIT 10",
                    "SELECT name, last_value FROM nextval.sequences ORDER BY name DESC LIMIT 5"
                            + " OFFSET 3",
                    "SELECT * FROM pg_sequences LIMIT 10",
                    "SELECT schemaname, sequencename FROM pg_sequences WHERE schemaname > 'public'"
                            + " OR schemaname = 'public' AND sequencename > 'customer_000990'"
                            + " ORDER BY schemaname, sequencename LIMIT 20",
                    "SELECT last_value FROM pg_sequences WHERE sequencename LIKE 'customer!_00042_'"
                            + " ESCAPE '!' ORDER BY 1",
                    "SELECT table_schema, table_name, table_type FROM information_schema.tables"
                            + " WHERE table_schema LIKE '%' AND table_name LIKE 'c%'"
                            + " ORDER BY table_schema, table_name LIMIT 15",
                    "SELECT count(*) FROM information_schema.columns"
                            + " WHERE table_name = 'customer_000007'",
                    "SELECT name FROM nextval.sequences WHERE name IN ('customer_000001', 'x')");

    private static final List<String> WIDE =
            List.of(
                    "SELECT name FROM nextval.sequences WHERE last_value = 3 ORDER BY name LIMIT 4",
                    "SELECT name, last_value FROM nextval.sequences ORDER BY last_value DESC, name"
                            + " LIMIT 5",
                    "SELECT count(*), max(last_value) FROM nextval.sequences",
                    "SELECT a.name FROM nextval.sequences a JOIN nextval.sequences b"
                            + " ON a.name = b.name AND a.schema > b.schema ORDER BY 1 LIMIT 5",
                    "SELECT name FROM nextval.sequences s WHERE NOT EXISTS (SELECT 1 FROM"
                            + " pg_sequences p WHERE p.sequencename < s.name) ORDER BY 1 LIMIT 3",
                    "SELECT table_name FROM information_schema.tables WHERE table_type ="
                            + " 'SEQUENCE' ORDER BY table_schema, table_name LIMIT 4",
                    "SELECT name FROM nextval.sequences WHERE has_sequence_privilege(schema || '.'"
                            + " || name, 'USAGE') ORDER BY schema, name LIMIT 3",
                    "SELECT upper(name) AS name FROM nextval.sequences ORDER BY name DESC LIMIT 2",
                    "SHOW SEQUENCES LIKE '%99'");

    @Test
    void shortcutsGiveTheSameRowsAsAFullScan() throws Exception {
        StoredSource catalog = new StoredSource(1_000);
        try (CatalogQueries quick = new CatalogQueries(catalog, Clock.systemUTC());
                CatalogQueries plain =
                        new CatalogQueries(catalog.withoutChoice(), Clock.systemUTC())) {
            List<String> all = new ArrayList<>(NARROW);
            all.addAll(WIDE);
            for (String sql : all) {
                String expected = QueryTranscript.of(plain, sql, List.of());
                catalog.read.set(0);
                assertThat(QueryTranscript.of(quick, sql, List.of()))
                        .as(sql)
                        .isEqualTo(expected)
                        .doesNotStartWith("ERROR");
                if (NARROW.contains(sql)) {
                    assertThat(catalog.read.get()).as(sql).isLessThanOrEqualTo(40);
                }
            }
        }
    }

    /** Measures processor time, because other processes may share the machine. */
    @Test
    @Tag("thorough")
    @Tag("nightly")
    void aHundredThousandAreListedWithinASecond() throws Exception {
        StoredSource catalog = new StoredSource(100_000);
        try (CatalogQueries queries = new CatalogQueries(catalog, Clock.systemUTC())) {
            List<String> all = new ArrayList<>(NARROW);
            all.addAll(WIDE.subList(0, 3));
            all.add("SHOW SEQUENCES");
            all.add("SELECT schemaname, sequencename, data_type, last_value FROM pg_sequences");
            for (String sql : all) {
                long best = Long.MAX_VALUE;
                for (int i = 0; i < 5; i++) {
                    long before = processorMillis();
                    queries.run(Parser.parse(sql), List.of(), ListedSource.SESSION)
                            .get(60, TimeUnit.SECONDS);
                    best = Math.min(best, processorMillis() - before);
                }
                assertThat(best).as(sql).isLessThan(1_000);
            }
        }
    }

    private static long processorMillis() {
        return ((com.sun.management.OperatingSystemMXBean)
                                ManagementFactory.getOperatingSystemMXBean())
                        .getProcessCpuTime()
                / 1_000_000;
    }
}
