package io.nextval.server.cli.importing;

import static io.nextval.testkit.Sql.execute;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.ids.IdFile;
import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.ResolvedFile;
import io.nextval.server.postgres.SharedPostgres;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;

/** Which sequences of a PostgreSQL database an id file stands for. */
@Timeout(120)
final class IdPatternIT {
    private static final String SCHEMA =
            """
            CREATE USER reader; CREATE SCHEMA audit; CREATE SCHEMA "Odd ' one";
            CREATE DOMAIN small AS integer; CREATE DOMAIN smaller AS small;
            CREATE TABLE orders (id bigserial PRIMARY KEY);
            CREATE TABLE line (order_id bigint PRIMARY KEY REFERENCES orders);
            CREATE TABLE note (line_id smaller REFERENCES line);
            CREATE TABLE archive (id numeric(12) DEFAULT nextval('orders_id_seq'));
            CREATE TABLE "Odd ' one"."A.b" ("Id" integer GENERATED ALWAYS AS IDENTITY);
            CREATE TABLE event (id bigserial, day int) PARTITION BY LIST (day);
            CREATE TABLE event_1 PARTITION OF event FOR VALUES IN (1);
            CREATE TABLE invoice (number serial); CREATE TABLE audit.log (id serial);
            CREATE SEQUENCE hibernate_sequence; CREATE SEQUENCE loose;
            CREATE TABLE customer (id bigint); CREATE TABLE legacy (id serial)
            """;

    @TempDir private Path directory = Path.of("");

    private ResolvedFile resolve(String lines) throws Exception {
        try (SharedPostgres postgres = SharedPostgres.lease()) {
            execute(postgres.url("postgres", "postgres"), SCHEMA);
            String text = "database = " + postgres.url("reader", "postgres") + "\n" + lines;
            IdSection section =
                    IdFile.read(
                                    List.of(Files.writeString(directory.resolve("shop.ids"), text)),
                                    "public",
                                    (url, user, file) ->
                                            new SourceDatabase(url, user, null, List.of()))
                            .get(0);
            try (Connection database = section.source().connect()) {
                return section.resolve(database);
            }
        }
    }

    private static List<String> served(ResolvedFile file) {
        return file.served().stream()
                .map(
                        each ->
                                "%s as %s: %s %s"
                                        .formatted(
                                                each.sequence().name().name(),
                                                each.clusterName().toSql(),
                                                typed(each.columns()),
                                                typed(each.references())))
                .toList();
    }

    private static List<String> typed(List<LocalColumn> columns) {
        return columns.stream().map(column -> column.table() + " " + column.type()).toList();
    }

    @Test
    void aPatternSelectsOwnedSequencesAndANameSelectsAnyOther() throws Exception {
        ResolvedFile file =
                resolve(
                        """
                        sequences = *
                        exclude = invoice, audit.*
                        sequence = hibernate_sequence
                        columns = Customer.ID
                        sequence = shared
                        columns = public.legacy.id
                        """);

        assertThat(served(file))
                .containsExactly(
                        "A.b_Id_seq as \"Odd ' one\".\"A.b_Id_seq\": [A.b integer] []",
                        "event_id_seq as public.event_id_seq: [event bigint] []",
                        "hibernate_sequence as public.hibernate_sequence: [customer bigint] []",
                        "legacy_id_seq as public.shared: [legacy integer] []",
                        "orders_id_seq as public.orders_id_seq: [archive numeric(12,0), orders bigint] [line bigint, note integer]");
        assertThat(file.others())
                .extracting(sequence -> sequence.name().name())
                .containsExactly("log_id_seq", "invoice_number_seq", "loose");
        assertThat(file.problems()).isEmpty();
    }

    @Test
    void aMissingColumnAndASequenceWithTwoNamesAreProblems() throws Exception {
        ResolvedFile file =
                resolve(
                        """
                        sequence = orders_id_seq
                        columns = orders.di
                        sequence = other
                        columns = archive.id
                        """);

        assertThat(file.served()).isEmpty();
        assertThat(file.problems())
                .extracting(Exception::getMessage)
                .satisfiesExactly(
                        text -> assertThat(text).contains("line 3", "has no column orders.di"),
                        text -> assertThat(text).contains("both public.orders_id_seq and"));
    }
}
