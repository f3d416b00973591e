package io.nextval.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.globalids.Wrapped;
import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;

import java.util.List;

/** The health of an application whose start has not needed the cluster of its wrapping URL. */
@Timeout(120)
@Tag("nightly")
final class WrongSettingHealthIT {
    @Test
    void aWrongSettingIsDownAndAnOutageIsNot() throws Exception {
        try (EmbeddedPostgres postgres = PostgresServer.start()) {
            String url =
                    postgres.getJdbcUrl("postgres", "postgres").replace("jdbc:", "jdbc:nextval:")
                            + "&nextval.sequences=*&nextval.cluster=127.0.0.1:"
                            + FreePorts.next();

            assertThat(health(url + "&nextval.user=app&nextval.passwordFile=missing"))
                    .contains("\"DOWN\"", "passwordFile missing does not exist");
            assertThat(health(url)).contains("\"DEGRADED\"");
        }
    }

    private static String health(String url) throws Exception {
        try (ConfigurableApplicationContext context =
                Application.startWeb(
                        List.of(OutageFaultIT.Entities.class),
                        "entity=" + Wrapped.class.getName(),
                        "spring.datasource.url=" + url,
                        "spring.jpa.properties.hibernate.id.sequence.increment_size_mismatch_strategy=none")) {
            return new Web(context).get("/actuator/health/nextval").body();
        }
    }
}
