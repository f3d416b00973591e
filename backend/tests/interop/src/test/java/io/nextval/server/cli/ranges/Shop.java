package io.nextval.server.cli.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The databases {@code eu} and {@code us} of a role without privileges, and their id file. */
final class Shop implements AutoCloseable {
    static final String ORDERS = "orders_id_seq";
    static final String CLUSTER = "jdbc:nextval:mem:ranges";

    final SharedPostgres postgres = SharedPostgres.lease();
    final String eu;
    final String us;
    final Path idFile;
    String cluster = CLUSTER;

    Shop(Path directory) throws IOException, SQLException {
        idFile = directory.resolve("shop.ids");
        Sql.execute(superuser("postgres"), "CREATE ROLE app LOGIN");
        eu = create("eu", "template1");
        us = create("us", "template1");
        list("sequences = *", eu, us);
    }

    String superuser(String database) {
        return postgres.url("postgres", database);
    }

    String create(String database, String template) throws SQLException {
        Sql.execute(
                superuser("postgres"),
                "CREATE DATABASE %s OWNER app TEMPLATE %s".formatted(database, template));
        return postgres.url("app", database);
    }

    void list(String lines, String... databases) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String database : databases) {
            text.append("database = ").append(database).append('\n').append(lines).append('\n');
        }
        Path next = Files.writeString(idFile.resolveSibling("next.ids"), text);
        Files.move(next, idFile, StandardCopyOption.ATOMIC_MOVE);
    }

    void migrate(String statements) throws SQLException {
        Sql.execute(eu, statements);
        Sql.execute(us, statements);
    }

    /** Gives both databases a table {@code orders} with a range. */
    void switchOrders() throws SQLException {
        migrate(
                "CREATE TABLE orders (id bigserial PRIMARY KEY, shard text DEFAULT current_database())");
        apply(0);
    }

    /** Runs the command, and returns all that it has printed. */
    String run(int exitCode, String... options) {
        List<String> words = new ArrayList<>(List.of("ranges", cluster, "--id-file=" + idFile));
        words.addAll(List.of(options));
        ImportRun run = ImportRun.command(words.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    String apply(int exitCode) {
        return run(exitCode, "--apply");
    }

    static long number(String database, String query) throws SQLException {
        return Long.parseLong(Sql.rows(database, query).get(0));
    }

    static long insert(String database) throws SQLException {
        return number(database, "INSERT INTO orders DEFAULT VALUES RETURNING id");
    }

    static Span bounds(String database, String sequence) throws SQLException {
        String from = " FROM pg_sequence WHERE seqrelid = '%s'::regclass".formatted(sequence);
        return new Span(
                number(database, "SELECT seqmin" + from), number(database, "SELECT seqmax" + from));
    }

    static Span bounds(String database) throws SQLException {
        return bounds(database, ORDERS);
    }

    /** Skips to this share of the range. */
    static void use(String database, double share) throws SQLException {
        Span bounds = bounds(database);
        long position = bounds.first() + (long) (bounds.size() * share);
        Sql.execute(database, "SELECT setval('%s', %s)".formatted(ORDERS, position));
    }

    /** Checks that the databases have ranges that do not meet, and that the cluster is above. */
    void assertSeparate(String sequence, String... databases) throws SQLException {
        List<Span> all = new ArrayList<>();
        long next = Sql.next(cluster, sequence);
        for (String database : databases) {
            Span bounds = bounds(database, sequence);
            assertThat(all).noneMatch(bounds::overlaps);
            assertThat(bounds.last()).isLessThan(next);
            all.add(bounds);
        }
    }

    static void empty(String cluster) throws SQLException {
        for (String name : Sql.rows(cluster, "SELECT name FROM nextval.sequences")) {
            Sql.execute(cluster, "DROP SEQUENCE " + SqlQuotes.identifier(name));
        }
    }

    @Override
    public void close() throws IOException, SQLException {
        postgres.close();
        empty(CLUSTER);
    }
}
