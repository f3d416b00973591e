package io.nextval.server.cli.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A small bar chart in text characters, with the newest value on the right. Each bar shows the mean
 * of as many seconds as are needed to fit the whole period.
 */
final class Plot {
    /** Bars from one eighth of a character's height to its full height. */
    private static final String BARS = "▁▂▃▄▅▆▇█";

    private static final int LABEL = 9;

    /** The width of the axis labels to the left of the bars. */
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

    /** Returns the character for a partly filled cell; never a blank if {@code some} is set. */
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
