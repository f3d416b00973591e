package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** CREATE SEQUENCE, ALTER SEQUENCE, and the options of identity columns, in all dialects. */
final class SequenceStatements {
    private static final BigInteger MARIADB_CACHE = BigInteger.valueOf(1_000);

    /** Options, and parts of options, that move no sequence. */
    private static final Set<String> HARMLESS =
            Set.of(
                    "ORDER",
                    "NOORDER",
                    "KEEP",
                    "NOKEEP",
                    "SCALE",
                    "NOSCALE",
                    "EXTEND",
                    "NOEXTEND",
                    "SHARD",
                    "NOSHARD",
                    "SESSION",
                    "GLOBAL",
                    "NOPARTITION",
                    "PARTITION",
                    "BELONGS_TO_TABLE",
                    "SET",
                    "LOGGED",
                    "UNLOGGED",
                    "SIGNED");

    /** Options whose value is any one token. */
    private static final Set<String> WITH_VALUE = Set.of("ENGINE", "COMMENT", "SHARING");

    private final Tokens tokens;
    private final Contents contents;

    SequenceStatements(Tokens tokens, Contents contents) {
        this.tokens = tokens;
        this.contents = contents;
    }

    /** After CREATE SEQUENCE. */
    void create(boolean replace, boolean temporary) throws IOException {
        boolean once = tokens.acceptIfExists();
        tokens.next();
        boolean quoted = tokens.kind() == Tokens.Kind.NAME;
        tokens.back();
        Place place = contents.place(tokens.requiredName());
        Counter counter = contents.counters().at(place);
        if (counter != null && counter.defined && !replace) {
            if (!once) {
                counter.fail(contents.because("it is defined a second time"));
            } else {
                contents.definedAgain(counter);
            }
            return;
        } else if (counter == null || counter.defined) {
            counter = contents.counters().add(new Counter(place, quoted, contents.dialect()));
        }
        counter.defined = true;
        counter.conditional = contents.isConditional();
        counter.temporary = temporary;
        counter.cache = contents.dialect() == Dialect.MYSQL ? MARIADB_CACHE : BigInteger.ONE;
        Unknown earlier = contents.mayExist();
        if (once && earlier != null) {
            counter.fail(earlier);
        }
        options(counter);
    }

    /** After COMMENT. A cluster that continued in a database's range would repeat its ids. */
    void comment() throws IOException {
        if (!tokens.accept("ON") || !tokens.accept("SEQUENCE")) {
            return;
        }
        Counter counter = contents.find(contents.counters(), tokens.name());
        if (counter != null
                && tokens.accept("IS")
                && tokens.next()
                && RangeRecord.of(tokens.text()) != null) {
            counter.fail(
                    new Unknown(
                            tokens.line(),
                            "it holds a range from a Nextval cluster",
                            "leave it out with --exclude, and run nextval reconcile with the id file of nextval ranges"));
        }
    }

    /** After ALTER SEQUENCE. */
    void alter() throws IOException {
        boolean optional = tokens.acceptIfExists();
        List<String> name = tokens.requiredName();
        if (!optional || contents.find(contents.counters(), name) != null) {
            alter(contents.counter(name));
        }
    }

    /** After the name. */
    void alter(Counter counter) throws IOException {
        if (tokens.accept("RENAME")) {
            tokens.accept("TO");
            List<String> name = tokens.requiredName();
            contents.counters()
                    .move(
                            counter,
                            name.size() > 1
                                    ? contents.place(name)
                                    : counter.place.withObject(name.get(0)));
        } else if (!tokens.accept("OWNER")) {
            counter.beforeChange();
            options(counter);
        }
    }

    private void options(Counter counter) throws IOException {
        while (tokens.next()) {
            String word = tokens.word();
            if (word.equals("OWNED") && tokens.accept("BY")) {
                ownedBy(counter, tokens.requiredName());
            } else if (word.equals("SET") && tokens.accept("SCHEMA")) {
                contents.counters()
                        .move(counter, counter.place.withSchema(tokens.requiredName().get(0)));
            } else if (word.equals("AS")) {
                List<String> type = tokens.requiredName();
                counter.type = type.get(type.size() - 1).toLowerCase(Locale.ROOT);
                tokens.skipParentheses();
            } else if (word.equals("UNSIGNED")) {
                counter.unsigned = true;
            } else if (WITH_VALUE.contains(word)) {
                tokens.accept('=');
                tokens.next();
            } else if (!HARMLESS.contains(word)
                    && !tokens.isSymbol(',')
                    && !option(word, counter)) {
                counter.fail(
                        contents.because("the option " + tokens.shown() + " is not understood"));
            }
        }
    }

    private void ownedBy(Counter counter, List<String> name) {
        if (counter.owner != null) {
            counter.owner.columns.forEach(column -> column.owned.remove(counter));
            counter.owner = null;
        }
        int last = name.size() - 1;
        if (last > 0) {
            Table table = contents.table(name.subList(0, last));
            table.column(contents.dialect(), name.get(last)).own(table, counter);
        }
    }

    /** Reads the option that begins with this word, the current one; false if it is none. */
    boolean option(String word, Counter counter) throws IOException {
        switch (word) {
            case "START" -> {
                tokens.accept("WITH");
                if (tokens.accept("LIMIT")) { // Oracle: after the greatest value of the column
                    tokens.accept("VALUE");
                } else {
                    counter.start = number(counter);
                }
            }
            case "INCREMENT" -> {
                tokens.accept("BY");
                BigInteger increment = number(counter);
                // MariaDB's 0 means that each server of a replicated database uses its own
                // increment.
                counter.increment =
                        increment == null || increment.signum() == 0 ? BigInteger.ONE : increment;
            }
            case "MINVALUE" -> counter.minimum = number(counter);
            case "MAXVALUE" -> counter.maximum = number(counter);
            case "CACHE" ->
                    counter.cache = Objects.requireNonNullElse(tokens.number(), counter.cache);
            case "NOMINVALUE" -> counter.minimum = null;
            case "NOMAXVALUE" -> counter.maximum = null;
            case "NOCACHE" -> counter.cache = BigInteger.ONE;
            case "CYCLE" -> counter.cycle = true;
            case "NOCYCLE" -> counter.cycle = false;
            case "EXHAUSTED" -> counter.exhausted = true;
            case "RESTART" -> {
                tokens.accept("START");
                counter.gives(tokens.accept("WITH") ? number(counter) : tokens.number());
            }
            case "NO" -> {
                tokens.next();
                String negated = "NO" + tokens.word();
                return !negated.equals("NO")
                        && (HARMLESS.contains(negated) || option(negated, counter));
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private @Nullable BigInteger number(Counter counter) throws IOException {
        BigInteger number = tokens.number();
        if (number == null) {
            counter.fail(contents.because("the value of an option is not a plain integer"));
        }
        return number;
    }
}
