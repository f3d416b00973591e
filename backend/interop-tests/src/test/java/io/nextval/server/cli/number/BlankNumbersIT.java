package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** What {@code nextval number} does with final rows that have a text in place of no number. */
@Timeout(120)
final class BlankNumbersIT {
    @Test
    void theyFailTheCommandUntilThePlaceholderNamesThem(@TempDir Path directory) throws Exception {
        try (Servers servers = new Servers(directory)) {
            Shop shop = KeyedShops.create(servers, "blank", "");
            shop.execute(
                    "INSERT INTO invoice (tenant, issued_on, code) VALUES ('a', '2026-03-02', ''), ('b', '2026-03-02', NULL)");
            for (String mode : List.of("--dry-run", "--once")) {
                Shop.Outcome outcome = shop.run(mode);
                assertThat(outcome.text()).contains("its number is ''", "placeholder");
                assertThat(outcome.code()).as(outcome.text()).isOne();
            }
            assertThat(shop.codes()).containsExactly("", "INV-2026-1");

            shop.edit("table = invoice", "table = invoice\nplaceholder = ''");
            assertThat(shop.run("--once").code()).isZero();
            assertThat(shop.codes()).containsExactly("INV-2026-1", "INV-2026-1");
        }
    }
}
