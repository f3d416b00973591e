package io.nextval.server.cli.console;

import io.nextval.sql.Secrets;

import org.jline.reader.impl.history.DefaultHistory;

import java.time.Instant;
import java.util.Locale;

/**
 * What a person has typed; nothing that could hold a password or the secret of a sequence is kept.
 */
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
