package io.nextval.server.endpoint.postgres;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Seeded sequences of messages: mostly in a sensible order, with a mistake at any step. */
final class RandomMessages {
    /** A statement, and the values that fit its parameters. */
    private record Text(String sql, List<String> values) {
        Text(String sql, String... values) {
            this(sql, List.of(values));
        }
    }

    private static final List<Text> QUERIES =
            List.of(
                    new Text("SELECT nextval('s')"),
                    new Text("SELECT nextval('s') AS n LIMIT 1"),
                    new Text("SELECT nextval('s') LIMIT $1", "1"),
                    new Text("SELECT nextval('s') LIMIT $1", "0"),
                    new Text("SELECT nextval('s'), nextval('t')"),
                    new Text("SELECT nextval('s') FROM generate_series(1, 3)"),
                    new Text("SELECT nextval('s') FROM generate_series(1, 0)"),
                    new Text("SELECT nextval('exhausted')"),
                    new Text("SELECT currval('unused')"),
                    new Text("SELECT setval('t', $1)", "7"),
                    new Text("SELECT setval('t', $2, $1)", "true", "0"),
                    new Text("SELECT 1"),
                    new Text("SELECT $1::bigint", "42"),
                    new Text("SELECT $1::int4 AS a, $2::text AS b, $1::int4 AS c", "1", "x"),
                    new Text("SELECT $1", "5"),
                    new Text("SELECT $2::bigint", "1", "2"),
                    new Text("SELECT $0::bigint"),
                    new Text("SELECT $70000::bigint"),
                    new Text(
                            "SELECT increment_by FROM pg_sequences WHERE sequencename IN ('s', 't')"));

    private static final List<Text> OTHERS =
            Stream.of(
                            "",
                            " ; ",
                            "-- nothing",
                            "SELEC 1",
                            "SELECT 'open",
                            "SELECT (1",
                            "BEGIN",
                            "BEGIN",
                            "COMMIT",
                            "ROLLBACK",
                            "ROLLBACK",
                            "SHOW lock_timeout",
                            "SET lock_timeout = 0",
                            "DISCARD SEQUENCES",
                            "CREATE SEQUENCE IF NOT EXISTS s",
                            "CREATE SEQUENCE s",
                            "DROP SEQUENCE nowhere",
                            "DEALLOCATE a",
                            "DEALLOCATE ALL",
                            "DEALLOCATE",
                            "PREPARE p AS SELECT nextval('s')",
                            "PREPARE q (int8) AS SELECT setval('t', $1)",
                            "PREPARE r AS BEGIN",
                            "EXECUTE nowhere",
                            "EXECUTE (")
                    .map(Text::new)
                    .toList();

    private static final List<String> STATEMENTS = List.of("", "", "a", "b");
    private static final List<String> PORTALS = List.of("", "", "x", "y");
    private static final byte[] NO_UTF8 = {'S', (byte) 0xe9, '!', 0};

    private final Random random;
    private final List<Message> messages = new ArrayList<>();
    private final Map<String, Text> parsed = new HashMap<>();

    private RandomMessages(Random random) {
        this.random = random;
    }

    static List<Message> of(Random random) {
        RandomMessages made = new RandomMessages(random);
        for (int i = 2 + random.nextInt(8); i > 0; i--) {
            made.step();
        }
        made.messages.add(Message.SYNC);
        return made.messages;
    }

    private void step() {
        String statement = pick(STATEMENTS);
        String portal = pick(PORTALS);
        switch (random.nextInt(14)) {
            case 0, 1, 2, 3, 4 -> {
                parse(statement);
                maybe(Message.describe('S', statement));
                bind(portal, statement);
                maybe(Message.describe('P', portal));
                for (int i = random.nextInt(4); i > 0; i--) {
                    add(Message.execute(portal, pick(List.of(0, 0, 1, 2, 3, -1))));
                }
                if (random.nextInt(4) > 0) {
                    add(Message.SYNC);
                }
            }
            case 5, 6, 7 -> simpleQuery();
            case 8 -> bind(portal, statement);
            case 9 -> add(Message.execute(portal, random.nextInt(3)));
            case 10 ->
                    add(
                            random.nextBoolean()
                                    ? Message.close('S', statement)
                                    : Message.close('P', portal));
            case 11 ->
                    add(
                            random.nextBoolean()
                                    ? Message.describe('S', statement)
                                    : Message.describe('P', portal));
            case 12 -> add(Message.query("BEGIN"));
            default ->
                    add(
                            pick(
                                    List.of(
                                            Message.of('Q', NO_UTF8),
                                            Message.of('P', "", NO_UTF8, (short) 0),
                                            Message.of('Q'),
                                            Message.of('P', "a"),
                                            Message.describe('X', ""),
                                            Message.close('X', ""),
                                            Message.of('E', ""),
                                            Message.SYNC.padded(),
                                            Message.FLUSH.padded(),
                                            Message.query("SELECT 1").padded(),
                                            Message.of('d', "row"),
                                            Message.of('c'))));
        }
    }

    private void simpleQuery() {
        List<String> texts = new ArrayList<>();
        for (int i = pick(List.of(1, 1, 2, 3)); i > 0; i--) {
            texts.add(
                    random.nextInt(8) == 0
                            ? pick(
                                    List.of(
                                            "EXECUTE p",
                                            "EXECUTE q (5)",
                                            "EXECUTE q ('x')",
                                            "EXECUTE q",
                                            "SET lock_timeout = 'soon'",
                                            "SELECT nextval('nowhere')"))
                            : text().sql());
        }
        messages.add(Message.query(String.join(";\n", texts)));
        // After an error, whether PostgreSQL still has an unnamed portal depends on the error's
        // phase.
        add(Message.close('P', ""));
    }

    private void parse(String name) {
        Text text = text();
        parsed.put(name, text);
        add(
                random.nextInt(20) == 0
                        ? Message.parse(name, text.sql() + ";\nSELECT 2")
                        : Message.parse(name, text.sql()));
    }

    private void bind(String portal, String statement) {
        List<byte[]> values = new ArrayList<>();
        parsed.getOrDefault(statement, new Text(""))
                .values()
                .forEach(value -> values.add(value.getBytes(StandardCharsets.UTF_8)));
        List<Integer> formats = List.of();
        List<Integer> results = pick(List.of(List.of(), List.of(0), List.of(1)));
        switch (random.nextInt(16)) {
            case 0 -> values.add(new byte[0]);
            case 1 -> formats = List.of(0, 0, 0);
            case 2 -> formats = List.of(2);
            case 3 -> results = List.of(0, 1);
            case 4 ->
                    values.replaceAll(
                            value -> pick(List.of(NO_UTF8, new byte[] {'1', 0}, new byte[] {'x'})));
            case 5 -> {
                formats = List.of(1);
                values.replaceAll(
                        value ->
                                pick(
                                        List.of(
                                                new byte[] {0, 0, 0, 0, 0, 0, 0, 1},
                                                new byte[] {1},
                                                new byte[9])));
            }
            default -> {}
        }
        add(Message.bind(portal, statement, formats, values, results));
    }

    private Text text() {
        return pick(random.nextBoolean() ? QUERIES : OTHERS);
    }

    private void maybe(Message message) {
        if (random.nextBoolean()) {
            add(message);
        }
    }

    /** Flush and Sync may follow any message. */
    private void add(Message message) {
        messages.add(message);
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> messages.add(Message.FLUSH);
            case 3 -> messages.add(Message.SYNC);
            default -> {}
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
