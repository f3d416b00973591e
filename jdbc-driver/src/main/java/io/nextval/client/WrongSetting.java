package io.nextval.client;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;

/**
 * A failure to connect that waiting does not cure: a file is unusable, or a host has answered, but
 * does not fit the settings. The message can follow the host's name in a sentence.
 */
public class WrongSetting extends IOException {
    private static final long serialVersionUID = 1L;

    public WrongSetting(String message) {
        super(message);
    }

    public WrongSetting(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns whether an error comes from such a failure, a bad URL or a rejected login. */
    public static boolean hasCaused(Throwable error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            String state = each instanceof SQLException sql ? sql.getSQLState() : null;
            if (each instanceof WrongSetting
                    || (state != null && state.startsWith("28"))
                    || (each instanceof SQLNonTransientConnectionException
                            && "08001".equals(state))) {
                return true;
            }
        }
        return false;
    }
}
