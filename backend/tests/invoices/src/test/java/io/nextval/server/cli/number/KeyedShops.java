package io.nextval.server.cli.number;

import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** Creates shops whose table has a key column, but no unique index on it and no guard. */
final class KeyedShops {
    private KeyedShops() {}

    /** The table file names the server's own port, and not that of the relay. */
    static Shop create(Servers servers, String name, String options)
            throws IOException, SQLException {
        Sql.execute(servers.database("postgres"), "CREATE DATABASE " + name);
        Sql.execute(
                servers.cluster(),
                "CREATE SEQUENCE %s WITH SERIES PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS %s"
                        .formatted(name, options));
        Path file = servers.directory().resolve(name + ".table");
        Shop shop = new Shop(servers, name, file);
        shop.execute(
                """
                CREATE TABLE invoice (id bigserial PRIMARY KEY, uid uuid DEFAULT gen_random_uuid(),
                    tenant text, customer text, issued_on date, code text, UNIQUE (code, tenant))
                """);
        Files.writeString(
                file,
                """
                database = jdbc:postgresql://127.0.0.1:%d/%s
                database-user = postgres
                sequence = %2$s
                table = invoice
                key-column = uid
                number-column = code
                series-column = tenant
                date-column = issued_on
                """
                        .formatted(servers.postgresPort(), name));
        return shop;
    }
}
