package io.nextval.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.parser.NextvalParserImpl;
import io.nextval.sql.statement.Query;
import io.nextval.sql.statement.Statement;

import org.apache.calcite.sql.parser.SqlAbstractParserImpl.Metadata;
import org.apache.calcite.sql.parser.SqlParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Every word that PostgreSQL 17 takes as a name is one here, by its own list of keywords and for
 * every word that our grammar reserves besides.
 */
@Timeout(60)
class KeywordsAsNamesTest {
    /** Where a name stands; {@code @} is the place. */
    private static final List<String> OF_SEQUENCES =
            List.of(
                    "CREATE SEQUENCE @",
                    "CREATE SEQUENCE @ START 5 CACHE 10",
                    "CREATE SEQUENCE IF NOT EXISTS @.orders",
                    "ALTER SEQUENCE @ RESTART WITH 5",
                    "ALTER SEQUENCE @ OWNER TO ann",
                    "DROP SEQUENCE IF EXISTS orders, @ CASCADE",
                    "COMMENT ON SEQUENCE @ IS 'x'",
                    "GRANT USAGE ON SEQUENCE @, orders TO ann",
                    "CREATE SCHEMA @",
                    "DROP SCHEMA @, shop",
                    "GRANT CREATE ON SCHEMA @ TO ann",
                    "SHOW CREATE SEQUENCE @",
                    "SET search_path TO @",
                    "VALUES NEXTVAL FOR @",
                    "CALL NEXT VALUE FOR @",
                    "SELECT NEXT VALUE FOR @ AS id, CURRENT VALUE FOR @.orders, @.orders.nextval,"
                            + " nextval(@), setval(@, 5, false), @.NEXTVAL, @.currval FROM dual",
                    "SELECT @.nextval");

    private static final List<String> OF_TABLES =
            List.of(
                    "SELECT t.last_value FROM orders o JOIN @ t ON true, @ WHERE 1 = 1",
                    "SELECT @, x.@ FROM (SELECT 1 AS @) x WHERE @ = 1 AND @ BETWEEN 1 AND 2",
                    "TABLE @");

    private static final List<String> OF_USERS =
            List.of(
                    "CREATE USER @ SUPERUSER",
                    "ALTER USER @ NOSUPERUSER",
                    "DROP USER ann, @",
                    "GRANT USAGE ON SEQUENCE orders TO @, ann",
                    "ALTER SEQUENCE orders OWNER TO @");

    /** After AS and after a dot, every word is a name. */
    private static final List<String> OF_ANYTHING =
            List.of(
                    "SELECT 1 AS @, NEXT VALUE FOR shop.@, shop.@.nextval, 2 AS @",
                    "CREATE SEQUENCE shop.@");

    private static final List<String> OF_BARE_LABELS =
            List.of("SELECT ? @, 1 @ FROM dual", "SELECT 'x' @");

    /** Words that mean all users or no user where a user name is expected. */
    private static final Set<String> USERS = Set.of("none", "public");

    /** Words that are functions after a dot. */
    private static final Set<String> VALUES = Set.of("currval", "nextval");

    private static final String OTHER = "xyzzy";

    private final Map<String, String> meanings = new HashMap<>();

    private record Keyword(String category, boolean bareLabel) {}

    @Test
    @Tag("thorough")
    void everyWordThatPostgresTakesAsANameIsOne() throws IOException {
        List<String> wrong = new ArrayList<>();
        keywords()
                .forEach(
                        (word, keyword) -> {
                            if ("UC".contains(keyword.category())) {
                                check(word, OF_SEQUENCES, wrong);
                            }
                            if ("UC".contains(keyword.category()) && !VALUES.contains(word)) {
                                check(word, OF_TABLES, wrong);
                            }
                            if (!keyword.category().equals("R") && !USERS.contains(word)) {
                                check(word, OF_USERS, wrong);
                            }
                            if (keyword.bareLabel()) {
                                check(word, OF_BARE_LABELS, wrong);
                            }
                            check(word, OF_ANYTHING, wrong);
                        });
        assertThat(wrong).isEmpty();
    }

    @Test
    void wordsThatPostgresReservesNeedQuotes() throws IOException {
        keywords()
                .forEach(
                        (word, keyword) -> {
                            if ("RT".contains(keyword.category())) {
                                assertThatThrownBy(() -> Parser.parse("CREATE SEQUENCE " + word))
                                        .hasMessageContaining("syntax error at or near")
                                        .hasMessageContaining(word);
                            }
                        });
    }

    /** A text with a word in it means what it means with another name, but for the name. */
    private void check(String word, List<String> texts, List<String> wrong) {
        for (String text : texts) {
            String said = text.replace("@", word);
            try {
                String expected = meanings.get(text);
                if (expected == null) {
                    expected = meaning(text.replace("@", OTHER));
                    meanings.put(text, expected);
                }
                if (!meaning(said).equals(expected.replace(OTHER, word))) {
                    wrong.add(said + " is " + meaning(said));
                }
            } catch (SqlException e) {
                wrong.add(said + ": " + e.getMessage());
            }
        }
    }

    /** The canonical text without quotes, of a query its tree's. */
    private static String meaning(String text) throws SqlException {
        Statement statement = Parser.parse(text);
        String meaning =
                statement instanceof Query query
                        ? Parser.queryTree(query).toString()
                        : statement.toSql();
        return meaning.replaceAll("[`\"]", "").toLowerCase(Locale.ROOT);
    }

    /** PostgreSQL's, and those of the grammar that PostgreSQL does not know. */
    private static Map<String, Keyword> keywords() throws IOException {
        TreeMap<String, Keyword> keywords = new TreeMap<>();
        Metadata grammar =
                SqlParser.create(
                                "", SqlParser.config().withParserFactory(NextvalParserImpl.FACTORY))
                        .getMetadata();
        for (String token : new TreeSet<>(grammar.getTokens())) {
            if (grammar.isKeyword(token) && token.indexOf('-') < 0) {
                keywords.put(token.toLowerCase(Locale.ROOT), new Keyword("U", true));
            }
        }
        try (InputStream in =
                Objects.requireNonNull(
                        KeywordsAsNamesTest.class.getResourceAsStream("postgres-keywords.txt"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            text.lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(","))
                    .forEach(l -> keywords.put(l[0], new Keyword(l[1], l[2].equals("true"))));
        }
        assertThat(keywords).hasSizeGreaterThan(600);
        return keywords;
    }
}
