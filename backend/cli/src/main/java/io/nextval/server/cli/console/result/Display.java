package io.nextval.server.cli.console.result;

/** How results are shown; the backslash commands change it. Not thread-safe. */
public final class Display {
    private OutputFormat format = OutputFormat.TABLE;
    private boolean expanded;
    private boolean timing;
    private boolean quiet;

    public OutputFormat format() {
        return format;
    }

    public Display format(OutputFormat newFormat) {
        format = newFormat;
        return this;
    }

    /** True if a table has one line for each value instead of one for each row. */
    public boolean expanded() {
        return expanded;
    }

    public void expanded(boolean on) {
        expanded = on;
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
