package io.nextval.server.cli.terminal;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A one-line progress bar on a terminal, by default for the statements of a script. The caller
 * clears it before printing anything else.
 */
public final class ProgressBar {
    private static final int CELLS = 30;
    private static final long REDRAW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final String CLEAR_LINE = "\r\033[K";

    private final PrintWriter terminal;
    private final String unit;
    private final LongSupplier nanoTime;
    private final long total;
    private final long started;
    private long drawnAt;
    private boolean shown;
    private boolean cleared;

    /**
     * Creates a bar that counts statements.
     *
     * @param total the number of statements; negative if unknown
     */
    public ProgressBar(PrintWriter terminal, long total) {
        this(terminal, "statements", total, System::nanoTime);
    }

    /** Creates a bar that counts another unit. */
    public ProgressBar(PrintWriter terminal, String unit, long total) {
        this(terminal, unit, total, System::nanoTime);
    }

    ProgressBar(PrintWriter terminal, String unit, long total, LongSupplier nanoTime) {
        this.terminal = terminal;
        this.unit = unit;
        this.total = total;
        this.nanoTime = nanoTime;
        this.started = nanoTime.getAsLong();
        this.drawnAt = started;
    }

    /**
     * Shows the new count. The bar is redrawn at most ten times a second, but immediately after
     * {@link #clear}, because frequent output would otherwise keep it hidden.
     */
    public void update(long done) {
        long now = nanoTime.getAsLong();
        if (!cleared && now - drawnAt < REDRAW_NANOS) {
            return;
        }
        cleared = false;
        drawnAt = now;
        shown = true;
        double rate = done * 1e9 / Math.max(1, now - started);
        String text = String.format(Locale.ROOT, "%d %s, %.0f/s", done, unit, rate);
        if (total > 0) {
            int full = (int) (CELLS * Math.min(done, total) / total);
            text =
                    String.format(
                            Locale.ROOT,
                            "[%s%s] %d/%d%s, %.0f/s",
                            "#".repeat(full),
                            ".".repeat(CELLS - full),
                            done,
                            total,
                            unit.equals("statements") ? "" : " " + unit,
                            rate);
        }
        terminal.print(CLEAR_LINE + text);
        terminal.flush();
    }

    /** Erases the bar until the next update. */
    public void clear() {
        if (shown) {
            shown = false;
            cleared = true;
            terminal.print(CLEAR_LINE);
            terminal.flush();
        }
    }
}
