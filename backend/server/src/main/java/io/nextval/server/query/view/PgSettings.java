package io.nextval.server.query.view;

import io.nextval.jdbc.functions.value.Texts;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.value.QueryException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The rows of {@code pg_settings}: the constant settings that tools query. The driver keeps the
 * session variables, and SHOW returns them.
 */
public final class PgSettings {
    /**
     * The PostgreSQL version that the server reports. Clients reject a version that is too old and
     * use newer features with a newer one; psql warns if the server is newer than itself.
     */
    public static final int POSTGRES_MAJOR = 15;

    private record Fixed(String name, String value, String type, String description) {}

    private static final List<Fixed> FIXED =
            List.of(
                    new Fixed(
                            "integer_datetimes",
                            "on",
                            "bool",
                            "Whether date and time values are stored as integers."),
                    new Fixed(
                            "max_identifier_length",
                            "63",
                            "integer",
                            "Maximum length of an identifier, in bytes."),
                    new Fixed(
                            "max_index_keys",
                            "32",
                            "integer",
                            "PostgreSQL's limit on the columns of an index; Nextval has no indexes."),
                    new Fixed(
                            "password_encryption",
                            "scram-sha-256",
                            "enum",
                            "Passwords are stored only as SCRAM-SHA-256 verifiers."),
                    new Fixed("server_encoding", "UTF8", "string", "Encoding of names."),
                    new Fixed(
                            "server_version",
                            ServerVersion.current(),
                            "string",
                            "Version of the node that answers."),
                    new Fixed(
                            "server_version_num",
                            Integer.toString(POSTGRES_MAJOR * 10_000),
                            "integer",
                            "PostgreSQL version whose SQL clients should send, as a number."),
                    new Fixed(
                            "standard_conforming_strings",
                            "on",
                            "bool",
                            "Backslashes in '…' are ordinary characters."));

    /** A session may change this one, so only its row has it. */
    private static final Fixed ISOLATION =
            new Fixed(
                    "default_transaction_isolation",
                    "read committed",
                    "enum",
                    "Isolation level that a new session reports.");

    private PgSettings() {}

    static Stream<@Nullable Object[]> rows() {
        return Stream.concat(Stream.of(ISOLATION), FIXED.stream()).map(PgSettings::row);
    }

    /** Returns the value of a setting that never changes, or null if there is none. */
    public static @Nullable String fixed(String name) {
        return FIXED.stream()
                .filter(setting -> setting.name().equalsIgnoreCase(name))
                .map(Fixed::value)
                .findFirst()
                .orElse(null);
    }

    /**
     * {@code current_setting}.
     *
     * @param arguments the name, and optionally whether an unknown name returns NULL
     */
    public static @Nullable String value(String name, @Nullable Object[] arguments, Execution run) {
        String wanted = name.toLowerCase(Locale.ROOT);
        if (wanted.equals("search_path")) {
            return Identifier.quoteIfNeeded(run.session().schema());
        }
        String fixed = fixed(wanted);
        if (fixed != null) {
            return fixed;
        }
        if (arguments.length > 1 && Boolean.TRUE.equals(arguments[1])) {
            return null;
        }
        throw new QueryException(
                SqlState.UNDEFINED_OBJECT,
                "unrecognized configuration parameter \"" + Texts.shorten(name) + '"',
                "use SHOW to read session variables");
    }

    private static @Nullable Object[] row(Fixed s) {
        return new @Nullable Object[] {
            s.name(),
            s.value(),
            null,
            "Preset Options",
            s.description(),
            null,
            "internal",
            s.type(),
            "default",
            null,
            null,
            null,
            s.value(),
            s.value(),
            null,
            null,
            false
        };
    }
}
