package io.nextval.server.cli.importing;

import io.nextval.server.text.PlainText;

import java.util.List;

/** Advice on the counters of columns, which a margin does not keep from the cluster's values. */
public final class ColumnAdvice {
    private static final int NAMES_MAX = 5;

    private ColumnAdvice() {}

    /** The advice for an import without caps; empty if it has no such counter. */
    public static String of(List<Outcome> outcomes) {
        List<String> names =
                outcomes.stream()
                        .filter(each -> each.isColumn() && each.kind() != Outcome.Kind.FAILED)
                        .map(each -> PlainText.oneLine(each.name()))
                        .toList();
        if (names.isEmpty()) {
            return "";
        }
        int more = names.size() - NAMES_MAX;
        return "Action is needed if the application is running: stop all old instances first, then repeat the import, and only then start the new ones. Otherwise the cluster's ids can move a column's counter past the margin, and old instances repeat them. This applies to "
                + String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size())))
                + (more > 0 ? " and " + more + " more" : "")
                + ". For MariaDB and MySQL, docs/reference/cut-over.md#auto-increment-columns has a cut-over without downtime.";
    }
}
