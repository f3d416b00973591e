package io.nextval.server.cli.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A small plot in text characters: time goes to the right, the newest value is the last. Each place
 * is the mean of some seconds, so that all of them fit.
 */
final class Plot {
    /** From an eighth of a character's height to all of it. */
    private static final String BARS = "▁▂▃▄▅▆▇█";

    private static final int LABEL = 9;

    /** What stands to the left of the values. */
    static final int MARGIN = LABEL + 1;

    private static final int PLACES_MIN = 10;

    private Plot() {}

    /**
     * The lines from the top, each at most {@code width} wide.
     *
     * @param newestFirst a value for each second
     * @param seconds how many seconds back the plot begins
     */
    static List<String> lines(List<Long> newestFirst, int seconds, int width, int height) {
        int places = width - MARGIN;
        if (places < PLACES_MIN || height < 1) {
            return List.of();
        }
        int each = (seconds + places - 1) / places;
        double[] means = new double[seconds / each];
        double top = 0;
        for (int i = 0; i < means.length; i++) {
            means[means.length - 1 - i] = mean(newestFirst, i * each, each);
            top = Math.max(top, means[means.length - 1 - i]);
        }
        List<String> lines = new ArrayList<>();
        for (int row = height - 1; row >= 0; row--) {
            StringBuilder line = new StringBuilder();
            String label = row == height - 1 && top > 0 ? amount(top) : row == 0 ? "0" : "";
            line.append(" ".repeat(Math.max(0, LABEL - label.length()))).append(label).append(" ");
            for (double mean : means) {
                line.append(bar(top == 0 ? 0 : mean / top * height - row, mean > 0 && row == 0));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    private static double mean(List<Long> values, int from, int count) {
        double sum = 0;
        for (int i = from; i < from + count && i < values.size(); i++) {
            sum += values.get(i);
        }
        return sum / count;
    }

    /** How much of a row is filled; whatever is more than nothing shows. */
    private static char bar(double filled, boolean some) {
        int eighths = (int) Math.round(Math.min(1, filled) * BARS.length());
        if (eighths <= 0) {
            return some ? BARS.charAt(0) : ' ';
        }
        return BARS.charAt(eighths - 1);
    }

    private static String amount(double value) {
        return value >= 10_000_000
                ? String.format(Locale.ROOT, "%,.0f M", value / 1e6)
                : String.format(Locale.ROOT, "%,.0f", value);
    }
}
