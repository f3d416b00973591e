package io.nextval.server.statuspage;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cluster.ClusterView;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.CodeLookup;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.server.statuspage.SequenceIndex.Row;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The accounts on the web page: the search for a number, and the numbers of a counter that have no
 * document. Like {@code nextval.numbers}, both require USAGE or SELECT. Thread-safe; a call may
 * scan the accounts of a counter.
 */
final class AccountData {
    private static final int ROWS = 100;

    private final ClusterView view;

    private record Found(SequenceInfo sequence, ReportedAccount account) {}

    AccountData(ClusterView view) {
        this.view = view;
    }

    /**
     * The accounts whose code or key is the parameter {@code text}, in all sequences that the user
     * may read.
     */
    HttpReply find(List<Row> all, AuthorizedRequest request, Actor actor) {
        String text = request.parameter("text");
        Set<Found> found = new LinkedHashSet<>();
        for (Row row : all) {
            CounterList list = row.counters();
            if (list != null
                    && row.info().definition().accounts()
                    && CounterData.mayList(actor, list.sequence())
                    && found.size() <= ROWS
                    && !text.isBlank()) {
                find(list, text, found);
            }
        }
        return reply(List.copyOf(found));
    }

    private void find(CounterList list, String text, Set<Found> found) {
        CodeLookup code = new CodeLookup(list.sequence().definition().numbering(), text.strip());
        for (Iterator<? extends CounterInfo> each = list.from(0);
                each.hasNext() && found.size() <= ROWS; ) {
            CounterInfo counter = each.next();
            AccountList accounts = counter.accounts();
            if (accounts != null) {
                Stream.concat(Stream.ofNullable(code.in(counter)), accounts.withKey(text).stream())
                        .forEach(account -> found.add(found(list, counter, account)));
            }
        }
    }

    /**
     * The latest open, void and skipped numbers of the counter that {@code series} and {@code
     * start} select.
     */
    HttpReply withoutDocument(CounterList list, AuthorizedRequest request) {
        CounterInfo counter;
        try {
            String start = request.parameter("start");
            counter =
                    list.find(
                            request.parameter("series"),
                            start.isEmpty() ? Days.NONE : Days.parse(start, "start", 0));
        } catch (SqlException e) {
            return HttpReply.text(400, String.valueOf(e.getMessage()));
        }
        AccountList accounts = counter == null ? null : counter.accounts();
        List<Found> found = new ArrayList<>();
        if (counter != null && accounts != null) {
            for (Iterator<Account> each =
                            accounts.between(Long.MIN_VALUE, Long.MAX_VALUE, false, true);
                    each.hasNext() && found.size() <= ROWS; ) {
                Account account = each.next();
                if (account.state() != Account.State.SETTLED && account.summary() == null) {
                    found.add(found(list, counter, account));
                }
            }
        }
        return reply(found);
    }

    private Found found(CounterList list, CounterInfo counter, Account account) {
        return new Found(list.sequence(), reported(list, counter, account));
    }

    ReportedAccount reported(CounterList list, CounterInfo counter, Account account) {
        return ReportedAccount.of(
                list.sequence().definition().numbering(),
                counter,
                account,
                id -> user(id, requireNonNull(counter.accounts())));
    }

    private String user(long id, AccountList accounts) {
        if (id <= Actor.NOBODY) {
            return id == Actor.NOBODY ? "" : accounts.restoredUser(id);
        }
        UserInfo user = view.user(id);
        return user == null ? "unknown (OID=" + id + ')' : user.name();
    }

    private static HttpReply reply(List<Found> found) {
        return HttpReply.ok(
                HttpReply.JSON,
                Json.DEFAULT.object(
                        json -> {
                            json.writeBooleanField("more", found.size() > ROWS);
                            json.writeArrayFieldStart("rows");
                            for (Found one : found.subList(0, Math.min(ROWS, found.size()))) {
                                write(json, one.sequence(), one.account());
                            }
                            json.writeEndArray();
                        }));
    }

    /** The text of an account, or else its number. A summarized range is named by both ends. */
    private static String name(ReportedAccount account, Numbering numbering) {
        String first = account.firstCode(numbering);
        if (account.summary() == null || account.count() == 1) {
            return first.isEmpty() ? Long.toString(account.number()) : first;
        }
        String last = account.codeOf(numbering, account.last());
        return first.isEmpty() || last.isEmpty()
                ? account.number() + " to " + account.last()
                : first + " to " + last;
    }

    private static void write(JsonGenerator json, SequenceInfo sequence, ReportedAccount account)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("sequence", sequence.schema() + '.' + sequence.name());
        json.writeStringField("series", account.series());
        json.writeStringField("code", name(account, sequence.definition().numbering()));
        json.writeStringField("count", Long.toString(account.count()));
        json.writeStringField(
                "date",
                account.summary() == null ? CounterData.text(account.day()) : account.dates());
        json.writeStringField("state", account.state().word());
        json.writeStringField("key", account.key());
        json.writeStringField("drawnBy", account.drawnBy());
        json.writeNumberField("drawnAt", account.drawnMillis());
        json.writeStringField("endedBy", account.endedBy());
        json.writeNumberField("endedAt", account.endedMillis());
        json.writeStringField("reason", account.reason());
        json.writeEndObject();
    }
}
