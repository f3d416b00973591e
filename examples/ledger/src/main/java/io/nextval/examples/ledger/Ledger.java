package io.nextval.examples.ledger;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A ledger of transfers. Writers store entries under numbers of a sequence, here as files, and
 * replicas apply them in the order of the numbers: one while they are written, one afterwards.
 */
public final class Ledger {
    static final int WRITERS = 4;
    static final int ENTRIES_EACH = 50;

    /** The server compares the times, so this machine's clock does not matter. */
    private static final String OPEN_NUMBERS =
            """
            SELECT number, drawn_at < now() - interval '1 second' AS overdue
              FROM nextval.numbers WHERE sequence_name = 'entry' AND state = 'open'
            """;

    private static final long POLL_MILLIS = 20;
    private static final String HAS_ENDED = "55000";

    private final String url;
    private final Path entries;

    private Ledger(String url, Path entries) {
        this.url = url;
        this.entries = entries;
    }

    public static void main(String[] args) throws Exception {
        if (args.length < 2 || !args[0].startsWith("jdbc:nextval:")) {
            System.err.println("Usage: Ledger JDBC-URL FOLDER");
            System.err.println("`nextval demo` prints a URL");
            System.exit(2);
        }
        try (Connection connection = DriverManager.getConnection(args[0]);
                Statement statement = connection.createStatement()) {
            statement.execute("DROP SEQUENCE IF EXISTS entry");
            statement.execute("CREATE SEQUENCE entry WITH ACCOUNTS");
        }
        new Ledger(args[0], Files.createDirectories(Path.of(args[1]))).play();
    }

    private void play() throws Exception {
        ExecutorService pool = Executors.newCachedThreadPool();
        List<Future<?>> writers = new ArrayList<>();
        for (int i = 1; i <= WRITERS; i++) {
            int writer = i;
            writers.add(pool.submit(task(nextval -> transferMuch(nextval, writer))));
        }
        pool.submit(task(this::dieBeforeStoring)).get();
        pool.submit(task(Ledger::skip)).get();
        writers.add(pool.submit(task(this::storeTooLate)));

        try (Connection nextval = DriverManager.getConnection(url)) {
            Replica follower = new Replica(entries);
            boolean open = true;
            while (open) {
                boolean writing = writers.stream().anyMatch(writer -> !writer.isDone());
                open = giveUpTheDead(nextval) || writing;
                follower.catchUp(nextval);
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            for (Future<?> writer : writers) {
                writer.get();
            }
            pool.shutdown();

            Replica fresh = new Replica(entries);
            fresh.catchUp(nextval);
            System.out.println("The replica that followed: " + follower);
            System.out.println("A replica from nothing:    " + fresh);
        }
    }

    private void transferMuch(Connection nextval, int writer) throws Exception {
        Random random = new Random(writer);
        List<String> accounts = Replica.ACCOUNTS;
        for (int i = 1; i <= ENTRIES_EACH; i++) {
            String from = accounts.get(random.nextInt(accounts.size()));
            String to = accounts.get(random.nextInt(accounts.size()));
            String entry = "w%d-%d %s %s %d".formatted(writer, i, from, to, random.nextInt(60));
            while (!store(nextval, draw(nextval), entry)) {
                // The number was voided because this writer was slow, so draw another.
            }
        }
    }

    /** Stores an entry; false if its number is void, so that no replica looks at it. */
    private boolean store(Connection nextval, long number, String entry) throws Exception {
        Files.writeString(entries.resolve(Long.toString(number)), entry);
        try {
            one(nextval, "SELECT settle('entry', " + number + ")");
            return true;
        } catch (SQLException e) {
            if (HAS_ENDED.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    /** A gap: this number was drawn, and its entry never comes. */
    private void dieBeforeStoring(Connection nextval) throws SQLException {
        System.out.println("The writer of number " + draw(nextval) + " dies before it stores");
    }

    /** Leaves a skipped range, as the margin of a restore does. */
    private static void skip(Connection nextval) throws SQLException {
        long last = one(nextval, "SELECT advance('entry', 1000, 'example of a margin')");
        System.out.println("The sequence skips to number " + last + ", as after a restore");
    }

    /** Stalls until the others treat this writer as dead, and then tries to store its entry. */
    private void storeTooLate(Connection nextval) throws Exception {
        long number = draw(nextval);
        while (one(nextval, "SELECT settled('entry')") < number) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS); // longer than the others wait
        }
        String entry = "late-1 alice bob 1";
        if (!store(nextval, number, entry)) {
            System.out.println("The writer of number " + number + " comes too late");
            store(nextval, draw(nextval), entry);
        }
    }

    /** Voids the numbers that have been open for too long; true if there are open ones. */
    private static boolean giveUpTheDead(Connection nextval) throws SQLException {
        boolean open = false;
        List<Long> dead = new ArrayList<>();
        try (Statement statement = nextval.createStatement();
                ResultSet row = statement.executeQuery(OPEN_NUMBERS)) {
            while (row.next()) {
                open = true;
                if (row.getBoolean("overdue")) {
                    dead.add(row.getLong("number"));
                }
            }
        }
        for (long number : dead) {
            try {
                one(nextval, "SELECT void('entry', " + number + ", 'no entry came')");
            } catch (SQLException e) {
                if (!HAS_ENDED.equals(e.getSQLState())) {
                    throw e;
                } // else it came just now, and is settled
            }
        }
        return open;
    }

    private static long draw(Connection nextval) throws SQLException {
        return one(nextval, "SELECT nextval('entry')");
    }

    private static long one(Connection nextval, String sql) throws SQLException {
        try (PreparedStatement statement = nextval.prepareStatement(sql);
                ResultSet row = statement.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }

    private Callable<Void> task(Work work) {
        return () -> {
            try (Connection nextval = DriverManager.getConnection(url)) {
                work.run(nextval);
                return null;
            }
        };
    }

    private interface Work {
        void run(Connection nextval) throws Exception;
    }
}
