package io.nextval.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;

@Timeout(30)
final class HealthInitializerTest {
    private static final Logger LOG = Logger.getLogger("io.nextval.spring");

    @ParameterizedTest
    @CsvSource({
        "jdbc:postgresql://db/shop?nextval.cluster=n1&nextval.sequences=*, 1",
        "jdbc:nextval:postgresql://db/shop?nextval.cluster=n1&nextval.sequences=*, 0",
        "jdbc:p6spy:nextval:postgresql://db/shop?nextval.cluster=n1, 0",
        "jdbc:postgresql://db/shop, 0"
    })
    void reportsAWrappingUrlWithoutItsPrefix(String url, int reports) {
        List<String> logged = new ArrayList<>();
        LOG.setFilter(line -> !logged.add(line.getMessage()));
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("spring.datasource.url", url)));
            new HealthInitializer().initialize(context);
            context.refresh();
        } finally {
            LOG.setFilter(null);
        }

        assertThat(logged).hasSize(reports).allMatch(line -> line.contains("Insert nextval:"));
    }
}
