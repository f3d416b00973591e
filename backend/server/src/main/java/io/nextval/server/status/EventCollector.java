package io.nextval.server.status;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.instruments.Events;
import io.nextval.server.instruments.Events.Event;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Collects the recent events of all nodes on demand, at most once every few seconds. Thread-safe
 * and non-blocking. A node that is down contributes nothing and does not delay the result beyond a
 * short timeout.
 */
final class EventCollector {
    private static final long ANSWER_MILLIS = 800;
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Nodes with roughly synchronized clocks observe the same event within this interval. */
    private static final long SAME_MILLIS = 10_000;

    private final ClusterView view;
    private final Events own;
    private @Nullable CompletableFuture<List<Event>> latest;
    private long askedNanos;

    EventCollector(ClusterView view, Events own) {
        this.view = view;
        this.own = own;
        view.others().answerWith(PeerStatusExchange.WHAT_HAPPENED, () -> text(own.list()));
    }

    /** Returns the events, newest first. Never fails. */
    synchronized CompletableFuture<List<Event>> look() {
        CompletableFuture<List<Event>> known = latest;
        if (known == null || System.nanoTime() - askedNanos > FRESH_NANOS) {
            askedNanos = System.nanoTime();
            known = collect();
            latest = known;
        }
        return known.copy();
    }

    private CompletableFuture<List<Event>> collect() {
        Collection<CompletableFuture<List<Event>>> others =
                view.others().ask(PeerStatusExchange.WHAT_HAPPENED, ANSWER_MILLIS).values().stream()
                        .map(
                                answer ->
                                        answer.thenApply(EventCollector::parse)
                                                .exceptionally(silent -> List.of()))
                        .toList();
        return CompletableFuture.allOf(others.toArray(CompletableFuture[]::new))
                .thenApply(
                        done -> {
                            List<Event> all = new ArrayList<>(own.list());
                            others.forEach(answer -> all.addAll(answer.join()));
                            return merge(all);
                        });
    }

    /**
     * Returns the newest events. An event with several observers appears once, with the earliest
     * time.
     */
    static List<Event> merge(List<Event> all) {
        all.sort(Comparator.comparingLong(Event::millis));
        List<Event> merged = new ArrayList<>();
        for (Event event : all) {
            if (!merged.isEmpty() && event.isLike(merged.get(0))) {
                merged.set(0, event.with(merged.get(0)));
            } else if (!event.seenByAll() || merged.stream().noneMatch(k -> same(k, event))) {
                merged.add(0, event);
            }
        }
        return List.copyOf(merged.subList(0, Math.min(Events.MAX, merged.size())));
    }

    private static boolean same(Event known, Event event) {
        return known.text().equals(event.text()) && event.millis() - known.millis() < SAME_MILLIS;
    }

    /**
     * Encodes one event per line. The strings are URL-encoded because they contain users' names.
     */
    static String text(List<Event> events) {
        return events.stream()
                .map(
                        event ->
                                event.millis()
                                        + " "
                                        + event.more()
                                        + " "
                                        + event.seenByAll()
                                        + " "
                                        + URLEncoder.encode(event.text(), StandardCharsets.UTF_8)
                                        + " "
                                        + URLEncoder.encode(event.user(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("\n"));
    }

    static List<Event> parse(String text) {
        return text.lines()
                .map(line -> line.split(" ", -1))
                .map(
                        words ->
                                new Event(
                                        Long.parseLong(words[0]),
                                        URLDecoder.decode(words[3], StandardCharsets.UTF_8),
                                        URLDecoder.decode(words[4], StandardCharsets.UTF_8),
                                        Integer.parseInt(words[1]),
                                        Boolean.parseBoolean(words[2])))
                .toList();
    }
}
