package io.nextval.routing.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.routing.url.ListedNames;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.SQLException;
import java.util.stream.Collectors;

@Timeout(60)
class VendorTokenizerTest {
    /** Each letter is the initial of a significant token's kind; Y is a symbol. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "POSTGRESQL | a '?' ? | W S P",
                "POSTGRESQL | a 'it''s ?' ? | W S P",
                "POSTGRESQL | E'it\\'s ?' ? | S P",
                "POSTGRESQL | 'it\\' ? | S P",
                "POSTGRESQL | \"a ? \"\" ?\" ? | Q P",
                "POSTGRESQL | $$ ? $$ ? | S P",
                "POSTGRESQL | $f$ ? $$ ? $f$ ? | S P",
                "POSTGRESQL | a$b$ ? | W P",
                "POSTGRESQL | /* ? /* ? */ ? */ ? | P",
                "POSTGRESQL | a ?? ? | W Y P",
                "POSTGRESQL | ?::bigint | P Y W",
                "POSTGRESQL | x - -5 | W Y Y N",
                "POSTGRESQL | 1.5e-3 .5 1..2 | N N N",
                "POSTGRESQL | U&'\\0041' U&\"b\" | S Q",
                "MARIADB | 'it\\'s ?' ? | S P",
                "MARIADB | `a ?` \"b\\\" ?\" ? | Q Q P",
                "MARIADB | /* ? /* ? */ ? | P",
                "MARIADB | 1--2 ? | N Y Y N P",
                "MARIADB | 47_s 1e5 1e_x a.1 0x1F `a`.2b $s | W N W W Y W N Q Y W W",
                "MARIADB | /*!50003 a /* ? */ */ ? | W P",
                "SQLSERVER | [a ]] ?] ? | Q P",
                "SQLSERVER | N'?' @x ? | S W P",
                "ORACLE | q'[it's ?]' :id ? | S P P",
                "ORACLE | nq'{?}' a.nextval | S W Y W",
                "H2 | ?1 ?2 $$ ? $$ | P P S",
                "POSTGRESQL | 'not closed ? | S",
                "POSTGRESQL | /* not closed ? | ~~"
            })
    void findsQuotesCommentsAndPlaceholders(Vendor vendor, String sql, String kinds) {
        String found =
                VendorTokenizer.tokens(sql, vendor).stream()
                        .filter(Token::isSignificant)
                        .map(token -> letter(token.kind()))
                        .collect(Collectors.joining(" "));
        assertThat(found).isEqualTo(kinds);
    }

    @Property(tries = 2_000)
    void tokensCoverTheWholeInput(@ForAll("texts") String sql, @ForAll Vendor vendor) {
        StringBuilder together = new StringBuilder();
        for (Token token : VendorTokenizer.tokens(sql, vendor)) {
            assertThat(token.start()).isEqualTo(together.length());
            assertThat(token.end()).isGreaterThan(token.start());
            together.append(sql, token.start(), token.end());
        }
        assertThat(together.toString()).isEqualTo(sql);
    }

    /** Any input gets a repeatable route, and a rewrite has the expected number of parameters. */
    @Property(tries = 2_000)
    void everyTextHasARoute(@ForAll("texts") String sql, @ForAll Vendor vendor)
            throws SQLException {
        Router router = new Router(vendor, vendor, ListedNames.parse("orders,a*", "public"));
        Route route = router.route(sql, new ParcelsOnly());
        if (route instanceof Route.WithNumbers numbered) {
            NumberedText text = numbered.text();
            SqlText rewritten = new SqlText(text.prepared(), vendor);
            assertThat(rewritten.placeholdersBefore(rewritten.size()))
                    .isEqualTo(text.userPositions().size() + text.numbers().size());
        }
        assertThat(router.route(sql, new ParcelsOnly())).isEqualTo(route);
    }

    /** Random concatenations of quotes, comments and calls. */
    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of(
                        "'",
                        "\"",
                        "`",
                        "[",
                        "]",
                        "$$",
                        "$t$",
                        "--",
                        "/*",
                        "*/",
                        "#",
                        "\\",
                        "?",
                        "??",
                        ":",
                        "::",
                        ":x",
                        "E'",
                        "q'[",
                        "\n",
                        " ",
                        " ",
                        "a",
                        "1",
                        ".",
                        ",",
                        "(",
                        ")",
                        ";",
                        "SELECT ",
                        "INSERT INTO t VALUES (",
                        "nextval('orders')",
                        "NEXT VALUE FOR orders",
                        "orders.nextval",
                        "currval('a')",
                        " FROM ",
                        "setval('orders', ",
                        "lastval()",
                        "nextval(",
                        "regclass ",
                        "||",
                        "/*!5",
                        "DO ",
                        "EXECUTE ",
                        "ALTER SEQUENCE ",
                        "U&'",
                        "pg_get_serial_sequence('a', 'b')",
                        "UPDATE t SET x = ",
                        " WHERE ",
                        "ä")
                .list()
                .ofMaxSize(12)
                .map(pieces -> String.join("", pieces));
    }

    private static String letter(Token.Kind kind) {
        return kind == Token.Kind.SYMBOL ? "Y" : kind.name().substring(0, 1);
    }
}
