package io.nextval.server.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceUsage;
import io.nextval.server.statuspage.SequenceIndex.Row;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Searching and sorting a page of sequences, and what it hides from a user. */
@Timeout(60)
final class SequenceDataTest {
    private static final Pattern NAME = Pattern.compile("\"name\":\"([^\"]*)\"");

    private static Row row(String schema, String name, long last, long drawn, long owner) {
        SequenceDefinition hundred =
                TestDefinitions.of(DataType.BIGINT, 1, 1, 1, 100, false, 1, true);
        return new Row(
                new SequenceInfo(
                        last,
                        schema,
                        name,
                        hundred,
                        last,
                        true,
                        0,
                        null,
                        owner,
                        List.of(),
                        drawn,
                        drawn,
                        SequenceUsage.NONE),
                1,
                null);
    }

    private static final List<Row> ROWS =
            List.of(
                    row("public", "half", 50, 3, 7),
                    row("public", "Full", 99, 0, 8),
                    row("shop", "busy", 2, 99, 7),
                    row("shop", "also_half", 50, 0, 7));

    private static String ask(List<Row> rows, Actor actor, String... parameters) {
        Map<String, List<String>> given = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            given.put(parameters[i], List.of(parameters[i + 1]));
        }
        AuthorizedRequest request = AuthorizedRequest.internal(given);
        return new String(SequenceData.of(rows, request, actor).body(), StandardCharsets.UTF_8);
    }

    private static List<String> names(String json) {
        return NAME.matcher(json).results().map(found -> found.group(1)).toList();
    }

    @Test
    void sortsByFullnessRateAndName() {
        assertThat(names(ask(ROWS, Actor.ANYBODY)))
                .containsExactly("Full", "half", "also_half", "busy");
        assertThat(names(ask(ROWS, Actor.ANYBODY, "order", "busy")))
                .containsExactly("busy", "half", "Full", "also_half");
        assertThat(names(ask(ROWS, Actor.ANYBODY, "order", "name")))
                .containsExactly("Full", "half", "also_half", "busy");
    }

    @Test
    void listsUnusedSequencesLast() {
        SequenceDefinition large =
                TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true);
        List<Row> rows =
                List.of(
                        row("a_unused", large, 1_000_000, false, 0),
                        row("b_idle", large, 5, true, 0),
                        row("c_busy", large, 5, true, 5),
                        row("d_restarted", large, Long.MAX_VALUE - 9, false, 0));
        assertThat(names(ask(rows, Actor.ANYBODY)))
                .containsExactly("d_restarted", "c_busy", "b_idle", "a_unused");
    }

    private static Row row(
            String name, SequenceDefinition definition, long last, boolean called, long drawn) {
        return new Row(
                new SequenceInfo(
                        1,
                        "public",
                        name,
                        definition,
                        last,
                        called,
                        0,
                        null,
                        0,
                        List.of(),
                        drawn,
                        drawn,
                        SequenceUsage.NONE),
                1,
                null);
    }

    @Test
    void searchesNamesAndSchemasInAnyCase() {
        assertThat(names(ask(ROWS, Actor.ANYBODY, "search", " HALF ")))
                .containsExactly("half", "also_half");
        assertThat(names(ask(ROWS, Actor.ANYBODY, "search", "op.b"))).containsExactly("busy");
        assertThat(names(ask(ROWS, Actor.ANYBODY, "search", "shop"))).hasSize(2);
        assertThat(ask(ROWS, Actor.ANYBODY, "search", "%")).contains("\"found\":0");
    }

    @Test
    void hidesTheUsageOfUnreadableSequencesEvenInTheSortOrder() {
        String told = ask(ROWS, new Actor(7, false));
        assertThat(names(told)).containsExactly("half", "also_half", "busy", "Full");
        assertThat(told).doesNotContain("\"last\":\"99\"", "0.99").contains("\"readable\":false");
    }

    @Test
    void turnsPages() {
        List<Row> many = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            many.add(row("public", String.format("s%05d", i), 1, 0, 0));
        }
        String second = ask(many, Actor.ANYBODY, "order", "name", "from", "50");
        assertThat(names(second)).hasSize(50).startsWith("s00050").endsWith("s00099");
        assertThat(names(ask(many, Actor.ANYBODY, "order", "name", "from", "99999999")))
                .endsWith("s09999");
        assertThat(ask(many, Actor.ANYBODY, "from", "-1")).contains("\"from\":0,");
        assertThat(ask(List.of(), Actor.ANYBODY, "from", "50")).contains("\"rows\":[]");
    }
}
