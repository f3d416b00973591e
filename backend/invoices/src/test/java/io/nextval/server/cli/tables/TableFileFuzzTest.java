package io.nextval.server.cli.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.StartupException;
import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** A damaged table file is refused as a usage error, or is read as what it says. */
@Timeout(60)
final class TableFileFuzzTest {
    private static final Path FILE = Path.of("t");
    private static final int ROUNDS = 3_000;
    private static final List<String> PIECES =
            List.of(
                    "=",
                    "#",
                    "\n",
                    "\r",
                    "\0",
                    "\"",
                    "'",
                    ".",
                    " ",
                    "\\",
                    "%s",
                    "\ud800",
                    "\u2028",
                    "//",
                    "@",
                    "x".repeat(300),
                    "\ntable = ",
                    "\nsequence = ");

    @Test
    void acceptsOrRefusesEveryMutation() {
        long seed = Seed.next("TableFileFuzzTest");
        Random random = new Random(seed);
        int accepted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            String text = mutated(random);
            try {
                TableSettings settings = TableFile.parse(text, FILE);
                assertThat(settings.table("public", TableFileTest.LOGIN).name()).isNotBlank();
                assertThat(TableFile.parse(written(settings), FILE)).isEqualTo(settings);
                accepted++;
            } catch (StartupException e) {
                assertThat(e.exitCode()).as("seed %d", seed).isEqualTo(StartupException.EXIT_USAGE);
                assertThat(e.getMessage()).as("seed %d", seed).matches("(?s)t(, line \\d+)?: .+");
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ", file:\n" + text, e);
            }
        }
        assertThat(accepted).as("seed %d", seed).isBetween(ROUNDS / 50, ROUNDS - ROUNDS / 50);
    }

    private static String mutated(Random random) {
        StringBuilder text = new StringBuilder(TableFileTest.LONGEST);
        for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
            int at = random.nextInt(text.length());
            switch (random.nextInt(3)) {
                case 0 -> text.insert(at, PIECES.get(random.nextInt(PIECES.size())));
                case 1 -> text.delete(at, at + random.nextInt(20));
                default -> text.setCharAt(at, (char) random.nextInt(0x180));
            }
        }
        return text.toString();
    }

    private static String written(TableSettings settings) {
        return settings.values().entrySet().stream()
                .map(each -> each.getKey().key() + " = " + each.getValue())
                .collect(Collectors.joining("\n"));
    }
}
