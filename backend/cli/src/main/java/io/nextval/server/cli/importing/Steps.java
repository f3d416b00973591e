package io.nextval.server.cli.importing;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.text.PlainText;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** Advice on sequences with an increment above 1, as Hibernate's own generators use them. */
public final class Steps {
    private static final int NAMES_MAX = 5;

    private Steps() {}

    /** The advice for the user; empty if there is none. */
    public static String advice(List<Outcome> outcomes) {
        List<String> names = new ArrayList<>();
        String example = "";
        for (Outcome outcome : outcomes) {
            boolean made =
                    outcome.kind() == Outcome.Kind.CREATED
                            || outcome.kind() == Outcome.Kind.WOULD_CREATE;
            BigInteger step = outcome.step();
            if (made && step != null && step.compareTo(BigInteger.ONE) > 0) {
                String name = PlainText.oneLine(outcome.name());
                example = example.isEmpty() ? name : example;
                names.add(name + " (" + step + ")");
            }
        }
        if (names.isEmpty()) {
            return "";
        }
        int more = names.size() - NAMES_MAX;
        return "These sequences have an INCREMENT greater than 1, which matters only if you switch to @NextvalSequence: "
                + String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size())))
                + (more > 0 ? " and " + more + " more" : "")
                + ".\nA @SequenceGenerator with that allocationSize needs this increment, and works unchanged."
                + "\nWith @NextvalSequence, ids would be that far apart. In that case,"
                + " before any client uses the sequence, run: ALTER SEQUENCE "
                + (example.matches("[a-z_][a-z0-9_]*") ? example : SqlQuotes.identifier(example))
                + " INCREMENT BY 1";
    }
}
