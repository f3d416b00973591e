package io.nextval.server.cli.console.result;

import java.util.Locale;

/** How results are shown; the backslash commands change it. Not thread-safe. */
public final class Display {
    private OutputFormat format = OutputFormat.TABLE;
    private Expanded expanded = Expanded.OFF;
    private boolean timing;
    private boolean quiet;

    /** When a table has one line for each value instead of one for each row. */
    public enum Expanded {
        OFF,
        ON,
        /** If the rows are wider than the terminal. */
        AUTO;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public OutputFormat format() {
        return format;
    }

    public Display format(OutputFormat newFormat) {
        format = newFormat;
        return this;
    }

    public Expanded expanded() {
        return expanded;
    }

    public void expanded(Expanded when) {
        expanded = when;
    }

    /** True if the time of each statement is printed. */
    public boolean timing() {
        return timing;
    }

    public Display timing(boolean on) {
        timing = on;
        return this;
    }

    /** True if a statement without rows prints nothing. */
    public boolean quiet() {
        return quiet;
    }

    public Display quiet(boolean on) {
        quiet = on;
        return this;
    }
}
