package io.nextval.server.monitoring.page;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.server.monitoring.page.SequenceIndex.Row;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.CounterReader.KeyNumber;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.CodeReading;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;
import io.nextval.sql.SqlException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The accounts on the web page: the search for a number, and the numbers of a counter that have no
 * document. Like {@code nextval.numbers}, both require USAGE or SELECT. Thread-safe; a call may
 * scan the accounts of a counter.
 */
final class AccountData {
    private static final int ROWS = 100;

    /** The batch size of key lookups; the group applies no entry during a batch. */
    private static final int KEYS_AT_ONCE = 1_000;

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
                findCode(list, text.strip(), found);
                findKey(list, row.group(), text, found);
            }
        }
        return reply(List.copyOf(found));
    }

    private void findCode(CounterList list, String code, Set<Found> found) {
        Numbering numbering = list.sequence().definition().numbering();
        CodeReading any = CodeReading.nearest(numbering, "", code, Days.NONE);
        boolean scrambles = numbering.scrambles();
        for (Iterator<? extends CounterInfo> each = list.from(0);
                any != null && each.hasNext() && found.size() <= ROWS; ) {
            CounterInfo counter = each.next();
            AccountList accounts = counter.accounts();
            if (accounts == null
                    || (!any.series().isEmpty() && !any.series().equals(counter.series()))) {
                continue;
            }
            // Each counter has its own permutation.
            CodeReading reading =
                    scrambles
                            ? CodeReading.nearest(
                                    numbering, counter.series(), code, counter.periodStart())
                            : any;
            Account account = reading == null ? null : accounts.find(reading.number());
            if (account != null
                    && any.text()
                            .equals(
                                    numbering.codeIfKnown(
                                            counter.series(),
                                            counter.periodStart(),
                                            account.day(),
                                            account.number()))) {
                found.add(found(list, counter, account));
            }
        }
    }

    private void findKey(CounterList list, int group, String key, Set<Found> found) {
        Set<String> distinct = new TreeSet<>();
        list.from(0).forEachRemaining(counter -> distinct.add(counter.series()));
        List<String> series = List.copyOf(distinct);
        GroupReplica replica = requireNonNull(view.replica(group));
        for (int from = 0; from < series.size() && found.size() <= ROWS; from += KEYS_AT_ONCE) {
            List<String> some = series.subList(from, Math.min(series.size(), from + KEYS_AT_ONCE));
            List<KeyId> hashes = some.stream().map(name -> CounterKeys.keyId(name, key)).toList();
            List<Optional<KeyNumber>> numbers =
                    replica.readStale(
                            state ->
                                    hashes.stream()
                                            .map(
                                                    hash ->
                                                            Optional.ofNullable(
                                                                    state.counters()
                                                                            .findKey(
                                                                                    list.sequence()
                                                                                            .id(),
                                                                                    hash,
                                                                                    state
                                                                                            .logTimeMillis())))
                                            .toList());
            for (int i = 0; i < some.size(); i++) {
                KeyNumber number = numbers.get(i).orElse(null);
                CounterInfo counter =
                        number == null ? null : list.find(some.get(i), number.periodStart());
                AccountList accounts = counter == null ? null : counter.accounts();
                Account account =
                        number == null || accounts == null ? null : accounts.find(number.number());
                if (counter != null && account != null) {
                    found.add(found(list, counter, account));
                }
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
                if (account.state() != Account.State.SETTLED) {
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

    private static void write(JsonGenerator json, SequenceInfo sequence, ReportedAccount account)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("sequence", sequence.schema() + '.' + sequence.name());
        json.writeStringField("series", account.series());
        json.writeStringField(
                "code",
                account.code().isEmpty() ? Long.toString(account.number()) : account.code());
        json.writeStringField("count", Long.toString(account.count()));
        json.writeStringField("date", CounterData.text(account.day()));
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
