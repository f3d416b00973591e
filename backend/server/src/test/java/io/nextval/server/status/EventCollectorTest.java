package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.instruments.Events;
import io.nextval.server.instruments.Events.Event;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;

/** Merging the events that several nodes observed. */
@Timeout(30)
final class EventCollectorTest {
    private static final String ELECTION = "node n2 leads group 1 in place of n1";

    private static List<Event> merge(Event... events) {
        return EventCollector.merge(new ArrayList<>(List.of(events)));
    }

    @Test
    void reportsAnEventOnceThatAllNodesObserved() {
        Event first = new Event(1_000, ELECTION, "", 0, true);
        Event again = new Event(60_000, ELECTION, "", 0, true);
        assertThat(merge(new Event(2_500, ELECTION, "", 0, true), first, again))
                .containsExactly(again, first);
    }

    @Test
    void mergesSimilarStatements() {
        Event schema = new Event(3_000, "CREATE SCHEMA s", "anna", 0, false);
        assertThat(
                        merge(
                                new Event(1_000, "CREATE SEQUENCE a", "anna", 4, false),
                                new Event(2_000, "CREATE SEQUENCE b", "anna", 2, false),
                                schema,
                                new Event(4_000, "CREATE SEQUENCE c", "bert", 0, false)))
                .containsExactly(
                        new Event(4_000, "CREATE SEQUENCE c", "bert", 0, false),
                        schema,
                        new Event(2_000, "CREATE SEQUENCE b", "anna", 7, false));
    }

    @Test
    void listsEachClusterStatement() {
        Events events = new Events();
        events.statement("ALTER CLUSTER SET GROUPS 2", "anna");
        events.statement("ALTER CLUSTER REMOVE NODE n3", "anna");
        assertThat(EventCollector.merge(new ArrayList<>(events.list())))
                .extracting(Event::text)
                .containsExactlyInAnyOrder(
                        "ALTER CLUSTER SET GROUPS 2", "ALTER CLUSTER REMOVE NODE n3");
    }

    @Test
    void keepsOnlyTheNewest() {
        Events events = new Events();
        for (int i = 0; i < 2 * Events.MAX; i++) {
            events.cluster("event " + i, true);
            events.statement("CREATE SEQUENCE s" + i, "anna");
        }
        assertThat(events.list())
                .hasSize(Events.MAX + 1)
                .last()
                .extracting(Event::more)
                .isEqualTo(99);
        assertThat(EventCollector.merge(new ArrayList<>(events.list()))).hasSize(Events.MAX);
    }

    @Test
    void anyNameSurvivesEncoding() {
        List<Event> events =
                List.of(
                        new Event(1, "CREATE SEQUENCE a b\n\t<\"é€", "an na\r\n", 3, false),
                        new Event(2, ELECTION, "", 0, true));
        assertThat(EventCollector.parse(EventCollector.text(events))).isEqualTo(events);
        assertThat(EventCollector.parse("")).isEmpty();
    }
}
