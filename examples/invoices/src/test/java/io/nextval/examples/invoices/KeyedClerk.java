package io.nextval.examples.invoices;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A process that writes invoices until its input ends or it is killed. Each is written first and
 * then gets its number, for which the invoice is the key; so after a crash, a clerk only has to
 * repeat the request for each invoice without a number.
 *
 * <p>It prints each step, so that the test sees between which steps it was killed: {@code drawn ID
 * NUMBER} and {@code written ID}.
 */
final class KeyedClerk {
    private static final int LINES = 10;

    private final String clerk;
    private final Connection database;
    private final Numbers numbers;

    private KeyedClerk(String clerk, Connection database, Numbers numbers) {
        this.clerk = clerk;
        this.database = database;
        this.numbers = numbers;
    }

    /** Where numbers come from. */
    @FunctionalInterface
    private interface Numbers {
        long of(String key) throws SQLException, InterruptedException;
    }

    /**
     * Writes invoices until its input ends.
     *
     * @param args name of the clerk, JDBC URL of the database, and where to ask for numbers: a JDBC
     *     URL, or HTTP URLs of some nodes
     */
    public static void main(String[] args) throws Exception {
        List<String> places = List.of(args).subList(2, args.length);
        try (Connection database = DriverManager.getConnection(args[1])) {
            if (places.get(0).startsWith("jdbc:")) {
                try (Connection nextval = DriverManager.getConnection(places.get(0))) {
                    new KeyedClerk(args[0], database, key -> byJdbc(nextval, key)).work();
                }
            } else {
                HttpClient client = HttpClient.newHttpClient();
                new KeyedClerk(args[0], database, key -> byHttp(client, places, key)).work();
            }
        }
    }

    private void work() throws Exception {
        for (long id : unfinished()) {
            number(id);
        }
        CompletableFuture<Void> end = CompletableFuture.runAsync(KeyedClerk::awaitEndOfInput);
        while (!end.isDone()) {
            number(begin());
        }
    }

    private static void awaitEndOfInput() {
        try {
            System.in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Long> unfinished() throws SQLException {
        String sql = "SELECT id FROM keyed WHERE clerk = ? AND number IS NULL ORDER BY id";
        try (PreparedStatement query = database.prepareStatement(sql)) {
            query.setString(1, clerk);
            List<Long> ids = new ArrayList<>();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    ids.add(rows.getLong(1));
                }
            }
            return ids;
        }
    }

    private long begin() throws SQLException {
        String sql = "INSERT INTO keyed (clerk) VALUES (?) RETURNING id";
        try (PreparedStatement insert = database.prepareStatement(sql)) {
            insert.setString(1, clerk);
            return first(insert);
        }
    }

    private void number(long id) throws SQLException, InterruptedException {
        long number = numbers.of("invoice " + id);
        System.out.println("drawn " + id + ' ' + number);
        write(id, number);
        System.out.println("written " + id);
    }

    /** The number and the lines of the invoice are written together. */
    private void write(long id, long number) throws SQLException {
        database.setAutoCommit(false);
        try (PreparedStatement line =
                        database.prepareStatement("INSERT INTO line (invoice) VALUES (?)");
                PreparedStatement update =
                        database.prepareStatement("UPDATE keyed SET number = ? WHERE id = ?")) {
            for (int i = 0; i < LINES; i++) {
                line.setLong(1, id);
                line.executeUpdate();
            }
            update.setLong(1, number);
            update.setLong(2, id);
            update.executeUpdate();
        }
        database.commit();
        database.setAutoCommit(true);
    }

    private static long byJdbc(Connection nextval, String key) throws SQLException {
        String sql = "SELECT number_for('keyed', ?)";
        try (PreparedStatement draw = nextval.prepareStatement(sql)) {
            draw.setString(1, key);
            return first(draw);
        }
    }

    /** Asks one node after the other, as often as it takes: a key makes that safe. */
    private static long byHttp(HttpClient client, List<String> nodes, String key)
            throws InterruptedException {
        for (int i = 0; ; i++) {
            String node = nodes.get(i % nodes.size());
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(node + "/v1/sequences/keyed/next"))
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .timeout(Duration.ofSeconds(5))
                            .POST(BodyPublishers.ofString("key=" + key.replace(' ', '+')))
                            .build();
            try {
                HttpResponse<String> answer = client.send(request, BodyHandlers.ofString());
                if (answer.statusCode() == 200) {
                    return Long.parseLong(answer.body().strip());
                } else if (answer.statusCode() < 500) {
                    throw new IllegalStateException(answer.body());
                }
            } catch (IOException e) {
                // The node was killed, or is not there yet.
            }
        }
    }

    private static long first(PreparedStatement query) throws SQLException {
        try (ResultSet row = query.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }
}
