package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.testkit.history.SequenceRule;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Formatted numbers from several series and years, with and without keys. The history has each
 * counter as a sequence of its own, so the checker judges uniqueness, order and gaps per counter.
 * All series use the same keys. Two clients race for each new key, and an old key is asked for
 * again with any date.
 */
final class SeriesLoad implements Load {
    private static final int CLIENTS = 2;
    private static final List<String> SERIES = List.of("acme", "Acme");
    private static final List<Integer> YEARS = List.of(2026, 2027);
    private static final String DRAW = "SELECT nextcode('codes', series => ?, on_date => ?";

    private final Map<Key, String> texts = new ConcurrentHashMap<>();
    private final AtomicLong turns = new AtomicLong();

    private record Key(String series, String key) {}

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            bed.url(),
                            "CREATE SEQUENCE codes WITH SERIES PER YEAR FORMAT '{series}/{YYYY}/{N:4}'");
                    return true;
                });
        return SERIES.stream()
                .flatMap(series -> YEARS.stream().map(year -> prefix(series, year)))
                .map(SequenceRule::ascending)
                .toList();
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(CLIENTS, bed, history, seeds, this::step);
    }

    private void step(Session session) throws SQLException {
        Random random = session.random();
        int step = random.nextInt(5);
        if (step < 2) {
            draw(session, any(SERIES, random), any(YEARS, random), null);
        } else if (step < 4) {
            long turn = turns.getAndIncrement() / CLIENTS;
            long order = turn / SERIES.size();
            draw(
                    session,
                    SERIES.get((int) (turn % SERIES.size())),
                    YEARS.get((int) (order % YEARS.size())),
                    "order " + order);
        } else {
            askAgain(session);
        }
    }

    private void draw(Session session, String series, int year, @Nullable String key)
            throws SQLException {
        String prefix = prefix(series, year);
        LocalDate date = LocalDate.ofYearDay(year, 1 + session.random().nextInt(365));
        HistoryRecorder.Call call =
                session.history().invoke(prefix, 1, key == null ? null : prefix + key);
        String text;
        try {
            text =
                    key == null
                            ? session.text(DRAW + ")", series, date)
                            : session.text(DRAW + ", key => ?)", series, date, key);
        } catch (SQLException e) {
            call.unknown();
            throw e;
        }
        assertThat(text).matches(prefix + "\\d{4,}");
        call.granted(Range.of(Long.parseLong(text.substring(prefix.length()))));
        if (key != null) {
            texts.put(new Key(series, key), text);
        }
    }

    private void askAgain(Session session) throws SQLException {
        Random random = session.random();
        Key key =
                new Key(
                        any(SERIES, random),
                        "order " + random.nextLong(1 + turns.get() / CLIENTS / SERIES.size()));
        String first = texts.get(key);
        if (first != null) {
            LocalDate date = LocalDate.of(2020 + random.nextInt(20), 1, 1);
            assertThat(session.text(DRAW + ", key => ?)", key.series(), date, key.key()))
                    .as("%s", key)
                    .isEqualTo(first);
        }
    }

    @Override
    public void verify(Session session) throws SQLException {
        for (int i = 0; i < 100; i++) {
            askAgain(session);
        }
        assertThat(session.one("SELECT count(*) FROM nextval.series WHERE sequence_name = 'codes'"))
                .as("counters; a known key creates none")
                .isEqualTo(SERIES.size() * (long) YEARS.size());
    }

    private static String prefix(String series, int year) {
        return series + "/" + year + "/";
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
