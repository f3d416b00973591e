package io.nextval.server.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Instant;

@Timeout(30)
class StatusJsonTest {

    @Test
    void printsStableFieldNamesAndAllDigitsOnOneLine() {
        String json = StatusJson.of(Examples.limping(), Instant.parse("2026-01-02T03:04:05.678Z"));

        assertThat(json)
                .doesNotContain("\n")
                .startsWith(
                        "{\"time\": \"2026-01-02T03:04:05Z\", \"cluster\": \""
                                + Examples.CLUSTER
                                + "\", \"seen_by\": \"n1\", \"well\": false, \"problems\":"
                                + " [{\"kind\": \"node_down\", \"subject\": \"node n2\","
                                + " \"problem\": \"node n2 does not answer\", \"advice\":"
                                + " \"look whether it runs\", \"warning\": false}], \"nodes\": [{\"node\": \"n1\","
                                + " \"address\": \"db1:7650\", \"up\": true, \"silence\": null,"
                                + " \"zone\": \"east\", \"role\": \"member\", \"leaving\": false,"
                                + " \"behind\": 0, \"version\": \"0.1.0\","
                                + " \"numbers_per_second\": 12345.6, \"calls_per_second\": 1234.5,"
                                + " \"median_ms\": 0.812, \"p99_ms\": 13.107, \"connections\": 12,"
                                + " \"disk_free\": 1099511627776, \"disk_size\": 2199023255552,"
                                + " \"certificate_ends\": \"2004-01-10T13:37:04Z\", \"round_trip_ms\": null, \"unreachable_from_here\": null}")
                .contains(
                        "\"silence\": \"Connection refused\"",
                        "\"round_trip_ms\": 80.250",
                        "{\"group_id\": 1, \"slots\": 4096, \"leader\": \"n1\","
                                + " \"numbers_per_second\": 12345.6, \"members\": [{\"node\":"
                                + " \"n1\", \"role\": \"leader\", \"behind\": 0,"
                                + " \"behind_seconds\": 0}")
                .endsWith("\"tolerated_failures\": 0}");
    }
}
