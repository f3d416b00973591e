package io.nextval.server.cli.console.prompt;

import io.nextval.sql.Secrets;

import org.jline.reader.impl.history.DefaultHistory;

import java.time.Instant;
import java.util.Locale;

/** The console's history. It omits lines that may contain a password or a sequence's secret. */
final class ConsoleHistory extends DefaultHistory {
    private static final int CHARS_MAX = 100_000;

    @Override
    public void add(Instant time, String line) {
        boolean secret =
                line.toLowerCase(Locale.ROOT).contains("password")
                        || Secrets.indexOfSequenceSecret(line) >= 0;
        if (!secret && line.length() <= CHARS_MAX) {
            super.add(time, line);
        }
    }
}
