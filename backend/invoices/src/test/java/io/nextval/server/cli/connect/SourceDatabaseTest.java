package io.nextval.server.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.SQLException;
import java.util.List;

/** No password is shown, wherever a vendor's URL syntax allows one. */
@Timeout(60)
final class SourceDatabaseTest {
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '|',
            value = {
                "jdbc:postgresql://db/shop?user=a&password=x, jdbc:postgresql://db/shop",
                "jdbc:postgresql://a:x@db:5432/shop, jdbc:postgresql://db:5432/shop",
                "jdbc:h2:tcp://db/shop;USER=a;PASSWORD=x, jdbc:h2:tcp://db/shop",
                "jdbc:oracle:thin:scott/tiger@db:1521/shop, jdbc:oracle:thin:db:1521/shop",
                "jdbc:oracle:thin:@//db:1521/shop, jdbc:oracle:thin://db:1521/shop",
                "|jdbc:mysql://(host=h,password=p)/db|, jdbc:mysql:…",
                "jdbc:mysql://address=(host=h)(password=p)/db, jdbc:mysql:…",
                "jdbc:oracle:oci:u/p@h/db, jdbc:oracle:oci:h/db",
                "jdbc:oracle:thin:u/p?w;x@h/db, jdbc:oracle:thin:h/db",
                "jdbc:postgresql://a:p@ss@db/shop?user=a@b, jdbc:postgresql://db/shop",
                "jdbc:postgresql://db:5432?password=p@ss, jdbc:postgresql://db:5432",
                "jdbc:postgresql://db/shop&password=p, jdbc:postgresql://db/shop",
                "jdbc:db2://db:50000/shop:password=p;, jdbc:db2://db:50000/shop",
                "jdbc:db2://db:50000/shop:password=p@ss;, jdbc:db2://db:50000/shop",
                "jdbc:p6spy:oracle:thin:u/p@h/db, jdbc:p6spy:oracle:thin:h/db",
                "jdbc:oracle:thin:u/p;a=b@h/db, jdbc:oracle:…",
                "jdbc:postgresql://u:1234?a=b@h/db, jdbc:postgresql:…",
                "jdbc:sqlserver://db\\main:1433;password={a;b}, jdbc:sqlserver://db\\main:1433",
                "jdbc:teradata://db/PASSWORD=p, jdbc:teradata://db",
                "jdbc:other:db/u/p, jdbc:other:…",
                "jdbc:sqlite:/var/my shop.db, jdbc:sqlite:/var/my shop.db",
                "jdbc:mariadb://db/shop, jdbc:mariadb://db/shop"
            })
    void showsTheUrlWithoutWhatMayBeAPassword(String url, String shown) {
        assertThat(new SourceDatabase(url, null, null, List.of()).shown()).isEqualTo(shown);
    }

    @Test
    void masksThePasswordInADriverMessage() {
        String url = "jdbc:x://db?password=hush";
        SourceDatabase source = new SourceDatabase(url, "a", "typed", List.of());
        assertThat(source.words(new SQLException("no " + url + "\n  for a with typed")))
                .isEqualTo("no jdbc:x://db for a with ***");
        assertThat(source.words(new SQLException("invalid port number: 5432?password=hush")))
                .doesNotContain("hush");
        assertThat(
                        new SourceDatabase("jdbc:x://a:hush@db", null, null, List.of())
                                .words(new SQLException("invalid port number: hush@db")))
                .doesNotContain("hush");
        assertThat(
                        new SourceDatabase("jdbc:x://a:hush?b=c@db", null, null, List.of())
                                .words(new SQLException("invalid port number: hush")))
                .isEqualTo("invalid port number: ***");
        assertThat(source.toString()).isEqualTo("jdbc:x://db");
    }
}
