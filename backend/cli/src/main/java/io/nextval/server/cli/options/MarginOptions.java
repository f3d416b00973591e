package io.nextval.server.cli.options;

import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A picocli mixin with what the user knows about the margin of a restore or a recovery. */
public final class MarginOptions {

    @Option(
            names = "--lost-rows",
            description =
                    "The application's database was restored too, or is a replica that lagged."
                            + " Sequences with documents then need a --margin, which they skip beyond them.")
    private boolean lostRows;

    @Option(
            names = "--margin",
            paramLabel = "[SEQUENCE=]N",
            description =
                    "Number of values that SEQUENCE, or every sequence without documents, skips beyond its last known number or id. Can be repeated. A sequence with accounts, keys, series, periods or a format needs it or its documents, and * stands for all of those. Default for ids: see docs/reference/disasters.md#the-margin.")
    private List<String> margins = new ArrayList<>();

    public MarginRule rule() {
        Long forAll = null;
        Map<QualifiedName, Long> bySequence = new LinkedHashMap<>();
        for (String margin : margins) {
            int sign = margin.lastIndexOf('=');
            Long values = values(margin.substring(sign + 1));
            Long earlier;
            if (sign < 0) {
                earlier = forAll;
                forAll = values;
            } else {
                String name = margin.substring(0, sign);
                earlier =
                        bySequence.put(
                                name.equals("*")
                                        ? MarginRule.NUMBERS
                                        : DatabaseOptions.sequence(name, "public", "--margin"),
                                values);
            }
            if (earlier != null) {
                throw StartupException.usage(
                        "--margin is given twice for the same sequences; give it once");
            }
        }
        return new MarginRule(forAll, bySequence, lostRows);
    }

    private static long values(String text) {
        long values;
        try {
            values = Long.parseLong(text);
        } catch (NumberFormatException e) {
            values = -1;
        }
        if (values < 0) {
            throw StartupException.usage(
                    "bad value '"
                            + text
                            + "' for --margin; allowed: 0 or more"
                            + (text.matches("\\d+([,._ ']\\d+)+") ? ", in digits alone" : ""));
        }
        return values;
    }
}
