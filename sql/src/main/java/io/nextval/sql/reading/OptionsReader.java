package io.nextval.sql.reading;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.Interval;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.reading.term.Numbers;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.text.Scanner;
import io.nextval.sql.text.Token;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads the options of CREATE and ALTER SEQUENCE, in any order, each at most once, in PostgreSQL's
 * spelling and in Oracle's, MariaDB's and DB2's.
 */
final class OptionsReader {
    private static final String EXPECTED = "expected an option such as START, INCREMENT or CACHE";
    private static final String[] WORDS = {
        "AS",
        "START",
        "INCREMENT",
        "MINVALUE",
        "MAXVALUE",
        "CACHE",
        "CYCLE",
        "ORDER",
        "NO",
        "NOMINVALUE",
        "NOMAXVALUE",
        "NOCACHE",
        "NOCYCLE",
        "NOORDER",
        "OWNED",
        "KEEP",
        "WITH",
        "WITHOUT",
        "PER",
        "TIME",
        "FORMAT",
        "SECRET",
        "LOADING",
        "PROTECTED",
        "SUMMARIZE"
    };
    private static final String ACCOUNTS = "ACCOUNTS";
    private static final String[] NO_WORDS = {"CACHE", "CYCLE", "MAXVALUE", "MINVALUE", "ORDER"};

    /** Oracle's options that describe Nextval's behaviour anyway. */
    private static final Set<String> SO_ANYWAY = Set.of("nokeep", "noscale", "noshard", "global");

    /** Oracle's options that would change the numbers, and why they are unsupported. */
    private static final Map<String, String> NOT_SUPPORTED =
            Map.of(
                    "scale", "it prefixes each value with session digits; omit it",
                    "shard", "it prefixes each value with the shard number; omit it",
                    "session", "numbers are unique in the whole cluster, not in a session");

    private enum Option {
        AS,
        START,
        INCREMENT,
        MINVALUE,
        MAXVALUE,
        CYCLE,
        CACHE,
        ORDER,
        RESTART,
        OWNED,
        KEEP,
        ACCOUNTS,
        LOADING,
        PROTECTED,
        SUMMARIZE
    }

    private final Tokens tokens;
    private final boolean alter;
    private final NumberingReader numbering;
    private final Set<Option> said = EnumSet.noneOf(Option.class);
    private final SequenceOptions.Builder options = SequenceOptions.builder();
    private AlterSequence.@Nullable Restart restart;

    OptionsReader(Tokens tokens, boolean alter) {
        this.tokens = tokens;
        this.alter = alter;
        this.numbering = new NumberingReader(tokens);
    }

    /**
     * Reads options up to the end of the statement.
     *
     * @throws SqlException 42601 not an option or repeated, 22023 not a sequence's type, 22003 or
     *     22P02 not a bigint, 0AX00 not supported
     */
    SequenceOptions read() throws SqlException {
        Token first = tokens.peek();
        if (alter && first == null) {
            throw tokens.unexpected(EXPECTED);
        }
        while (!tokens.atEnd()) {
            if (!numbering.accept()) {
                option();
            }
        }
        return options.numbering(numbering.options()).build();
    }

    /** Returns the RESTART that was read, or null. */
    AlterSequence.@Nullable Restart restart() {
        return restart;
    }

    private void option() throws SqlException {
        int position = tokens.position();
        if (tokens.accept("AS")) {
            once(Option.AS, position);
            options.dataType(dataType());
        } else if (tokens.accept("START")) {
            once(Option.START, position);
            options.start(number("WITH"));
        } else if (tokens.accept("INCREMENT")) {
            once(Option.INCREMENT, position);
            options.increment(number("BY"));
        } else if (tokens.accept("MINVALUE")) {
            once(Option.MINVALUE, position);
            options.minValue(new SequenceOptions.Bound(bound("MINVALUE", Long.MIN_VALUE)));
        } else if (tokens.accept("MAXVALUE")) {
            once(Option.MAXVALUE, position);
            options.maxValue(new SequenceOptions.Bound(bound("MAXVALUE", Long.MAX_VALUE)));
        } else if (tokens.accept("CACHE")) {
            once(Option.CACHE, position);
            options.cache(cache());
        } else if (tokens.accept("CYCLE")) {
            once(Option.CYCLE, position);
            options.cycle(true);
        } else if (tokens.accept("ORDER")) {
            once(Option.ORDER, position);
            options.ordered(true);
        } else if (alter && tokens.accept("RESTART")) {
            once(Option.RESTART, position);
            restart = restartValue();
        } else if (tokens.accept("LOADING")) {
            once(Option.LOADING, position);
            options.loading(true);
        } else if (tokens.accept("NO", "LOADING") || tokens.accept("NOLOADING")) {
            once(Option.LOADING, position);
            options.loading(false);
        } else if (tokens.accept("PROTECTED")) {
            once(Option.PROTECTED, position);
            options.isProtected(true);
        } else if (tokens.accept("NO", "PROTECTED")) {
            once(Option.PROTECTED, position);
            options.isProtected(false);
        } else if (tokens.accept("NO", "SUMMARIZE")) {
            once(Option.SUMMARIZE, position);
            options.summarizeAfterSeconds(0L);
        } else if (tokens.accept("NO")) {
            no(Option.valueOf(tokens.expect(NO_WORDS)), position);
        } else {
            otherOption(position);
        }
    }

    private void otherOption(int position) throws SqlException {
        for (String word : NO_WORDS) {
            if (tokens.accept("NO" + word)) {
                no(Option.valueOf(word), position);
                return;
            }
        }
        if (tokens.accept("OWNED", "BY")) {
            once(Option.OWNED, position);
            if (!tokens.accept("NONE")) {
                tokens.columnName();
                tokens.notice("OWNED BY has no effect: there are no tables");
            }
            return;
        }
        if (tokens.accept("ENGINE")) {
            tokens.acceptSymbol('=');
            tokens.name();
            tokens.notice("ENGINE has no effect");
            return;
        }
        if (tokens.accept("COMMENT")) {
            tokens.acceptSymbol('=');
            if (!tokens.string().isEmpty()) {
                tokens.notice("COMMENT has no effect here: write COMMENT ON SEQUENCE … IS …");
            }
            return;
        }
        if (tokens.accept("KEEP", "KEYS")) {
            once(Option.KEEP, position);
            int at = tokens.position();
            options.keepKeysSeconds(Interval.seconds(tokens.string(), at));
            return;
        }
        if (tokens.accept("SUMMARIZE")) {
            once(Option.SUMMARIZE, position);
            tokens.expect("AFTER");
            int at = tokens.position();
            options.summarizeAfterSeconds(Interval.seconds(tokens.string(), at));
            return;
        }
        boolean with = tokens.accept("WITH");
        if (with || tokens.accept("WITHOUT")) {
            once(Option.ACCOUNTS, position);
            tokens.expect(ACCOUNTS, "SERIES", "DATES");
            options.accounts(with);
            return;
        }
        if (tokens.accept("KEEP")) {
            tokens.notice("KEEP has no effect");
            return;
        }
        Token token = tokens.peek();
        if (token != null && token.isName()) {
            String word = Identifier.fold(token.text());
            if (SO_ANYWAY.contains(word)) {
                tokens.accept(word);
                return;
            }
            String reason = NOT_SUPPORTED.get(word);
            if (reason != null) {
                throw Errors.error(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        "the option " + word.toUpperCase(Locale.ROOT) + " is not supported",
                        reason,
                        position);
            }
        }
        if (alter && tokens.isMisspelled("RESTART")) {
            throw tokens.unexpected(EXPECTED, "RESTART");
        }
        throw tokens.unexpected(EXPECTED, WORDS);
    }

    private void no(Option option, int position) throws SqlException {
        once(option, position);
        switch (option) {
            case MINVALUE -> options.minValue(new SequenceOptions.Bound(null));
            case MAXVALUE -> options.maxValue(new SequenceOptions.Bound(null));
            case CACHE -> options.cache(1L);
            case CYCLE -> options.cycle(false);
            default -> options.ordered(false);
        }
    }

    private void once(Option option, int position) throws SqlException {
        if (!said.add(option)) {
            throw repeated(position);
        }
    }

    static SqlException repeated(int position) {
        return Errors.error(
                SqlState.SYNTAX_ERROR,
                "conflicting or redundant options",
                "specify each option once",
                position);
    }

    /** A number after its filler word or MariaDB's equals sign, both optional. */
    private long number(String filler) throws SqlException {
        if (filler.isEmpty() || !tokens.accept(filler)) {
            tokens.acceptSymbol('=');
        }
        if (!filler.isEmpty() && tokens.isMisspelled(filler)) {
            throw tokens.unexpected("expected a number", filler);
        }
        return tokens.bigint();
    }

    /** Reads a bound. One beyond bigint, such as Oracle's default, is clamped to that range. */
    private long bound(String option, long last) throws SqlException {
        tokens.acceptSymbol('=');
        int position = tokens.position();
        String number = tokens.number();
        if (number == null || !Numbers.isBeyond(number, last)) {
            return number == null ? tokens.bigint() : Numbers.bigint(number, position);
        }
        tokens.notice(
                option
                        + " "
                        + Errors.shorten(number)
                        + " is out of range for bigint; using "
                        + last);
        return last;
    }

    /** The number of CACHE; SQL Server's CACHE without one leaves it to the server. */
    private @Nullable Long cache() throws SqlException {
        Token next = tokens.peek();
        boolean bare = next == null || (next.isName() && isOption(next));
        if (bare) {
            tokens.notice("CACHE has no effect without a number");
            return null;
        }
        return number("");
    }

    private static boolean isOption(Token token) {
        for (String word : WORDS) {
            if (token.isWord(word)) {
                return true;
            }
        }
        return SO_ANYWAY.contains(Identifier.fold(token.text())) || token.isWord("RESTART");
    }

    private AlterSequence.Restart restartValue() throws SqlException {
        boolean plain =
                tokens.isNext("WITH", ACCOUNTS)
                        || tokens.isNext("WITH", "SERIES")
                        || tokens.isNext("WITH", "DATES");
        if (!plain && (tokens.accept("WITH") || tokens.acceptSymbol('='))) {
            return new AlterSequence.Restart(tokens.bigint());
        }
        int position = tokens.position();
        String number = tokens.number();
        return new AlterSequence.Restart(number == null ? null : Numbers.bigint(number, position));
    }

    private DataType dataType() throws SqlException {
        Token token = tokens.next("expected smallint, integer or bigint");
        boolean quoted = token.kind() == Scanner.Kind.QUOTED_NAME;
        if (!quoted && !token.isName()) {
            throw Errors.syntaxAt(
                    token.text(), "expected smallint, integer or bigint", token.position());
        }
        DataType type =
                DataType.ofSqlName(quoted ? token.unquoted() : Identifier.fold(token.text()));
        if (type == null) {
            throw Errors.error(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "sequence type must be smallint, integer, or bigint",
                    "",
                    token.position());
        }
        return type;
    }
}
