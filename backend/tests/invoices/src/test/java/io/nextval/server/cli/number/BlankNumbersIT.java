package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** What {@code nextval number} does with final rows that have a text in place of no number. */
@Timeout(120)
final class BlankNumbersIT {
    @Test
    void theyFailTheCommandUntilThePlaceholderNamesThem(@TempDir Path directory) throws Exception {
        try (Servers servers = new Servers(directory)) {
            Shop shop = KeyedShops.create(servers, "blank", "");
            shop.execute(
                    "INSERT INTO invoice (tenant, issued_on, code) VALUES ('a', '2026-03-02', ''), ('b', '2026-03-02', NULL)");
            Shop.Outcome dryRun = shop.run("--dry-run");
            assertThat(dryRun.text()).contains("its number is ''", "placeholder");
            assertThat(dryRun.code()).isOne();
            Shop.Outcome once = shop.run("--once");
            assertThat(once.text()).contains("cannot be numbered as they are: 1");
            assertThat(once.code()).isOne();
            assertThat(shop.codes()).containsExactly("", "INV-2026-1");

            shop.edit("table = invoice", "table = invoice\nplaceholder = ''");
            assertThat(shop.run("--once").code()).isZero();
            assertThat(shop.codes()).containsExactly("INV-2026-1", "INV-2026-1");
        }
    }
}
