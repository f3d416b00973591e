package io.nextval.sql.model;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.rules.Per;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.CreateSequence;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates definitions, and checks each accepted one on series, dates and numbers that are chosen
 * to run into each other.
 */
@Timeout(120)
final class FormatUniquenessTest {
    private static final List<String> PIECES =
            List.of(
                    "{series}",
                    "{series}",
                    "{YY}",
                    "{YY}",
                    "{YYYY}",
                    "{EE}",
                    "{CY}",
                    "{CYYY}",
                    "{MM}",
                    "{DD}",
                    "{MM}{DD}",
                    "{IY}{IW}",
                    "{IYYY}",
                    "{IW}",
                    "{luhn}",
                    "{gs1}",
                    "{mod97}",
                    "-",
                    " ",
                    "2",
                    "20",
                    "A",
                    "a");
    private static final List<String> NUMBERS =
            List.of("{N}", "{N}", "{N:2}", "{N:3}", "{N:4}", "{X:6}", "{X:4:base32}");
    private static final List<String> PERIODS =
            List.of(
                    "",
                    "PER YEAR",
                    "PER YEAR",
                    "PER YEAR STARTING MONTH 4",
                    "PER YEAR STARTING MONTH 4 DAY 6",
                    "PER MONTH",
                    "PER WEEK",
                    "PER DAY");
    private static final List<String> SERIES =
            List.of("2", "22", "27", "2-", "-2", "A", "2A", "A2", "2 2", "a", "226");
    private static final List<Integer> DAYS =
            Stream.of(
                            "2026-04-05",
                            "2026-04-06",
                            "2026-12-27",
                            "2026-12-28",
                            "2027-01-03",
                            "2027-04-05",
                            "2027-04-06",
                            "2028-02-29")
                    .map(date -> Days.of(LocalDate.parse(date)))
                    .toList();
    private static final long[] VALUES = {
        2, 22, 26, 27, 222, 226, 227, 262, 272, 2026, 2027, 2627, 2726
    };

    private final SplittableRandom random = new SplittableRandom(20270406);

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private String format() {
        List<String> pieces = new ArrayList<>(List.of(any(NUMBERS)));
        for (int more = random.nextInt(5); more > 0; more--) {
            pieces.add(random.nextInt(pieces.size() + 1), any(PIECES));
        }
        int kind = random.nextInt(5);
        if (kind == 0) {
            pieces.add(random.nextInt(2), "RF{rf}");
        }
        return String.join("", pieces) + (kind == 1 ? "{be97}" : "");
    }

    private static @Nullable SequenceDefinition accepted(String options) {
        try {
            SequenceOptions read =
                    ((CreateSequence) Parser.parse("CREATE SEQUENCE s WITH SERIES " + options))
                            .options();
            SequenceDefinition definition =
                    read.withSecrets(Secret.NONE, new Secret("ab".repeat(16))).resolve();
            return definition.numbering().ambiguity(definition.maxValue()) == null
                    ? definition
                    : null;
        } catch (SqlException e) {
            assertThat(e.sqlState()).as(options).isEqualTo(SqlState.INVALID_PARAMETER_VALUE);
            return null;
        }
    }

    @Test
    @Tag("thorough")
    void noAcceptedFormatGivesTwoNumbersOneTextOrOneReference() {
        int changed = 0;
        int fixedWidths = 0;
        int references = 0;
        for (int run = 0; run < 15_000; run++) {
            String options =
                    any(PERIODS)
                            + any(List.of("", " MAXVALUE 99", " MAXVALUE 999"))
                            + " FORMAT '"
                            + format()
                            + "'";
            SequenceDefinition definition = accepted(options);
            if (definition == null) {
                continue;
            } else if (definition.numbering().per() != Per.NONE) {
                String from = Days.text(definition.numbering().periodStart(DAYS.get(6)));
                for (int attempt = 0;
                        attempt < 20 && definition.numbering().changes().isEmpty();
                        attempt++) {
                    definition =
                            Objects.requireNonNullElse(
                                    accepted(
                                            options
                                                    + " FORMAT '"
                                                    + format()
                                                    + "' FROM '"
                                                    + from
                                                    + "'"),
                                    definition);
                }
            }
            check(definition);
            changed += definition.numbering().changes().size();
            fixedWidths += definition.numbering().needsFixedWidth() ? 1 : 0;
            references += definition.numbering().hasSeriesInReference(DAYS.get(0)) ? 1 : 0;
        }
        assertThat(List.of(changed, fixedWidths, references)).allMatch(count -> count >= 20);
    }

    private static void check(SequenceDefinition definition) {
        Numbering numbering = definition.numbering();
        Map<String, String> owners = new HashMap<>();
        for (String series : numbering.printsSeries() ? SERIES : List.of("2")) {
            for (int day : DAYS) {
                for (long number : VALUES) {
                    String text =
                            number > definition.maxValue()
                                    ? null
                                    : numbering.codeIfKnown(series, day, day, number);
                    if (text == null) {
                        continue;
                    }
                    String owner = series + " " + numbering.periodStart(day) + " " + number;
                    assertThat(owners.put(text, owner))
                            .as("%s of %s", text, numbering)
                            .isIn(null, owner);
                    String format = numbering.formatOn(day);
                    // The state machine refuses a second series with the same letters and digits.
                    if (format.contains("{rf}") && series.matches("[0-9A-Z]+")) {
                        String reference =
                                text.substring(text.indexOf("RF"))
                                        .replaceAll("\\W", "")
                                        .toUpperCase(Locale.ROOT);
                        assertThat(owners.put("creditor " + reference, owner))
                                .as("%s of %s", text, numbering)
                                .isIn(null, owner);
                    } else if (format.contains("{be97}")) {
                        assertThat(owners.put("Belgian " + text.replaceAll("\\D", ""), owner))
                                .as("%s of %s", text, numbering)
                                .isIn(null, owner);
                    }
                    if (number == VALUES[2]) {
                        CodeReading read =
                                requireNonNull(
                                        CodeReading.nearest(
                                                numbering,
                                                numbering.printsSeries() ? "" : series,
                                                text,
                                                day),
                                        text + " of " + numbering);
                        assertThat(
                                        read.series()
                                                + " "
                                                + numbering.periodStart(read.day())
                                                + " "
                                                + read.number())
                                .as("%s of %s", text, numbering)
                                .isEqualTo(owner);
                    }
                }
            }
        }
    }

    @Test
    void acceptsTheUsualChangesOfAFormat() {
        for (String later :
                List.of(
                        "INV-{YYYY}-{N:3}",
                        "RE-{YYYY}-{N:5}",
                        "RE-{YY}-{N}",
                        "RE-{YYYY}-{X:8}",
                        "RE-{YYYY}{MM}-{N}",
                        "{series}/{YYYY}/{N}")) {
            assertThat(
                            accepted(
                                    "PER YEAR FORMAT 'RE-{YYYY}-{N:3}' FORMAT '"
                                            + later
                                            + "' FROM '2027-01-01'"))
                    .as(later)
                    .isNotNull();
        }
        // Number 2027 of 2026, and number 2026 of 2027.
        assertThat(accepted("PER YEAR FORMAT '{YYYY}-{N}' FORMAT '{N}-{YYYY}' FROM '2027-01-01'"))
                .isNull();
    }
}
