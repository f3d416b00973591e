package io.nextval.server.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.model.ModelSequence.CounterId;
import io.nextval.server.state.model.ModelSequence.KeptKey;
import io.nextval.server.state.model.ModelSequence.Track;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Checks each answer against the manual, and keeps the state that the answers imply. */
public final class Model {

    private static final Set<String> NO_ROOM =
            Set.of(SqlState.PROGRAM_LIMIT, SqlState.OUT_OF_MEMORY);

    /** A key that the cluster must know, with the arguments and the results of its first call. */
    public record KnownKey(
            String sequence, String series, String key, int day, long number, String code) {}

    private record ExpectedKey(CounterChoice counter, String key, long number) {}

    private final ModelCluster cluster;
    private final StateComparison state;
    final Map<String, ModelSequence> sequences = new TreeMap<>();
    private @Nullable ExpectedKey expectedKey;
    private List<Account> replaced = List.of();
    private final List<ExpectedKey> expectedDocuments = new ArrayList<>();

    Model(ModelCluster cluster) {
        this.cluster = cluster;
        this.state = new StateComparison(cluster);
    }

    /** The account that a summary has replaced, and its counter. */
    public record Summarized(String series, int period, Account account) {}

    /** What the summaries of a sequence stand for. */
    public List<Summarized> summarized(String name) {
        List<Summarized> all = new ArrayList<>();
        requireNonNull(sequences.get(name))
                .tracks
                .forEach(
                        (id, track) ->
                                track.summarized
                                        .values()
                                        .forEach(
                                                one ->
                                                        all.add(
                                                                new Summarized(
                                                                        id.series(),
                                                                        id.period(),
                                                                        one))));
        return all;
    }

    /** All keys that cannot have expired. */
    public List<KnownKey> keys() {
        List<KnownKey> known = new ArrayList<>();
        sequences.forEach(
                (name, s) ->
                        s.keys.forEach(
                                (id, key) -> {
                                    String code =
                                            s.definition
                                                    .numbering()
                                                    .codeIfKnown(
                                                            id.get(0),
                                                            key.counter.period(),
                                                            key.day,
                                                            key.number);
                                    if (!key.mayHaveExpired && code != null) {
                                        known.add(
                                                new KnownKey(
                                                        name,
                                                        id.get(0),
                                                        id.get(1),
                                                        key.day,
                                                        key.number,
                                                        code));
                                    }
                                }));
        return known;
    }

    boolean hasKeyWith(String name, CounterChoice choice, long number) {
        ModelSequence s = sequences.get(name);
        return s != null
                && s.keys.values().stream()
                        .anyMatch(
                                key ->
                                        key.number == number
                                                && key.counter.series().equals(choice.series()));
    }

    /** The next command adds this key, of which it carries only a hash. */
    void expectKey(CounterChoice counter, String key, long number) {
        expectedKey = new ExpectedKey(counter, key, number);
    }

    /** Usually a key of this series. */
    String someKey(String name, String series, SplittableRandom random) {
        List<String> keys =
                requireNonNull(sequences.get(name)).keys.keySet().stream()
                        .filter(id -> id.get(0).equals(series))
                        .map(id -> id.get(1))
                        .toList();
        int index = random.nextInt(keys.size() + 1);
        return index < keys.size() ? keys.get(index) : "key 0";
    }

    /** The next command names a document by a text that was made from this counter and number. */
    void expectDocument(CounterChoice counter, String text, long number) {
        expectedDocuments.add(new ExpectedKey(counter, text, number));
    }

    void created(String name, SequenceDefinition asked) {
        sequences.putIfAbsent(name, new ModelSequence(BlockModel.asCreated(cluster, name, asked)));
    }

    void dropped(String name) {
        ModelSequence before = sequences.get(name);
        assertThat(before != null && before.definition.isProtected())
                .as("%s is dropped though protected", name)
                .isFalse();
        sequences.remove(name);
    }

    /** Has the due accounts of a sequence summarized, and checks which they were. */
    void summarize(String name) {
        ModelSequence s = requireNonNull(sequences.get(name));
        Map<CounterId, List<Account>> before = new HashMap<>();
        s.tracks.keySet().forEach(id -> before.put(id, SummaryModel.all(state.accounts(name, id))));
        cluster.summarize(name);
        before.forEach(
                (id, accounts) ->
                        SummaryModel.summarized(
                                s, id, accounts, state.accounts(name, id), cluster));
    }

    /** The next command restores a summary over these accounts of a counter. */
    void expectSummary(String name, CounterChoice counter) {
        ModelSequence s = requireNonNull(sequences.get(name));
        replaced =
                s.accepts(counter)
                        ? SummaryModel.all(state.accounts(name, s.id(counter)))
                        : List.of();
    }

    void renamed(String from, String to) {
        assertThat(sequences.put(to, requireNonNull(sequences.remove(from)))).isNull();
    }

    /**
     * Updates the model with a command on a sequence.
     *
     * @param hadAccounts whether the sequence itself had its first account before the command
     */
    void answered(String name, Command sent, Answer answer, boolean hadAccounts) {
        ExpectedKey added = expectedKey;
        expectedKey = null;
        List<ExpectedKey> documents = List.copyOf(expectedDocuments);
        expectedDocuments.clear();
        CounterChoice choice = CounterChoice.NONE;
        Command command = sent;
        for (Command inner = sent; inner != null; inner = ModelCluster.wrapped(inner)) {
            command = inner;
            choice =
                    inner instanceof OnCounterCommand on
                            ? on.choice()
                            : inner instanceof CounterKeyCommand keyed ? keyed.choice() : choice;
        }
        ModelSequence s = sequences.get(name);
        boolean refused =
                answer instanceof Answer.Rejected
                        || answer instanceof Answer.NeedsDate
                        || hasNotice(answer, Answer.KEPT);
        if (s == null) {
            if (!refused) {
                created(name, ((CreateSequenceCommand) command).definition());
            }
            return;
        }
        s.age(cluster.nowMillis());
        if (command instanceof NumberForCommand keyed) {
            keyed(s, choice, keyed.key(), answer);
        } else if (command instanceof NextByNameCommand next) {
            drew(s, choice, next.count(), next.atomic(), sent, answer);
        } else if (command instanceof NextCommand next) {
            drew(s, choice, next.count(), next.atomic(), sent, answer);
        } else if (answer instanceof Answer.Reserved block && block.count() > 0) {
            drew(s, choice, block.count(), true, sent, answer);
        } else if (command instanceof DropSequenceCommand && !refused) {
            dropped(name);
        } else if (command instanceof AddKeysCommand
                && added != null
                && answer.equals(Answers.DONE)
                && !s.peek(s.id(added.counter())).hasSummarizedKey(added.number())) {
            addKey(s, added.counter(), added.key(), added.number());
        } else if (command instanceof EndDocumentsCommand end) {
            ended(s, end, documents, sent, answer);
        } else if (!refused) {
            changed(name, s, choice, command, hadAccounts, answer);
        }
    }

    private static void ended(
            ModelSequence s,
            EndDocumentsCommand end,
            List<ExpectedKey> documents,
            Command sent,
            Answer answer) {
        Account.State state = end.reason() == null ? Account.State.SETTLED : Account.State.VOID;
        boolean byKey = end.by() == EndDocumentsCommand.By.KEY;
        Granted count = values(answer);
        boolean certain =
                byKey
                        && sent instanceof EndDocumentsCommand
                        && s.definition.accounts()
                        && !s.definition.loading();
        long changed = 0;
        for (ExpectedKey document : documents) {
            KeptKey key = s.keys.get(List.of(document.counter().series(), document.key()));
            certain =
                    certain
                            && key != null
                            && !key.mayHaveExpired
                            && s.peek(key.counter).accounts.get(key.number) == Account.State.OPEN;
            if (count != null) {
                Account.State before =
                        byKey
                                ? record(s.track(requireNonNull(key).counter), key.number, state)
                                : record(
                                        s.track(s.id(document.counter())),
                                        document.number(),
                                        state);
                assertThat(before).isIn(null, Account.State.OPEN, state);
                changed += before == state ? 0 : 1;
            }
        }
        if (answer instanceof Answer.Rejected rejected) {
            assertThat(!certain || NO_ROOM.contains(rejected.sqlState()))
                    .as("open numbers of known keys were refused: %s", answer)
                    .isTrue();
        } else {
            assertThat(requireNonNull(count).first()).isEqualTo(changed);
        }
    }

    private static boolean hasNotice(Answer answer, String sqlState) {
        return answer instanceof Answer.Warned warned
                ? warned.warning().sqlState().equals(sqlState)
                : answer instanceof Answer.Coded coded
                        ? coded.warning() != null && coded.warning().sqlState().equals(sqlState)
                        : answer instanceof Answer.Done done
                                && done.notices().stream()
                                        .anyMatch(notice -> notice.sqlState().equals(sqlState));
    }

    private static @Nullable Granted values(Answer answer) {
        if (answer instanceof Answer.Warned warned) {
            return values(warned.value());
        } else if (answer instanceof Answer.Coded coded) {
            return values(coded.value());
        } else if (answer instanceof Answer.Reserved block) {
            return new Granted(0, block.first(), block.count(), block.increment(), null);
        }
        return answer instanceof Answer.Granted g
                ? new Granted(0, g.first(), g.count(), g.increment(), g.wrap())
                : null;
    }

    private void keyed(ModelSequence s, CounterChoice choice, String text, Answer answer) {
        KeptKey key = s.keys.get(List.of(choice.series(), text));
        Granted values = values(answer);
        boolean repeated = values != null && values.increment() == 0;
        if (key != null && (repeated || !key.mayHaveExpired)) {
            assertThat(repeated).as("a known key gets its number: %s", answer).isTrue();
            assertThat(requireNonNull(values).first()).isEqualTo(key.number);
            if (answer instanceof Answer.Coded coded) {
                assertThat(coded.code())
                        .isEqualTo(
                                s.definition
                                        .numbering()
                                        .code(choice.series(), key.day, key.number));
            }
            return;
        }
        assertThat(repeated).as("an unknown key is drawn for").isFalse();
        if (drew(s, choice, 1, true, null, answer)) {
            s.keys.remove(List.of(choice.series(), text));
            addKey(s, choice, text, requireNonNull(values).first());
        }
    }

    private void addKey(ModelSequence s, CounterChoice choice, String text, long number) {
        CounterId id = s.id(choice);
        assertThat(s.definition.cycle() || s.isClosed(id) || s.hasPassed(s.peek(id), number))
                .as("the number of a key is behind its counter")
                .isTrue();
        KeptKey key = new KeptKey(id, s.day(choice), number, cluster.nowMillis());
        key.code = s.code(key);
        s.keys.put(List.of(choice.series(), text), key);
    }

    /** Returns whether values were drawn. */
    private static boolean drew(
            ModelSequence s,
            CounterChoice choice,
            long count,
            boolean atomic,
            @Nullable Command sent,
            Answer answer) {
        Granted values = values(answer);
        boolean open =
                s.accepts(choice)
                        && !s.definition.loading()
                        && (s.day(choice) == Days.NONE || s.day(choice) >= s.closedBefore)
                        && s.day(choice) >= s.peek(s.id(choice)).latestDay;
        long left = open ? s.left(s.peek(s.id(choice)), count) : 0;
        boolean possible = left >= (atomic ? count : 1);
        if (values == null) {
            String state = answer instanceof Answer.Rejected rejected ? rejected.sqlState() : "";
            boolean denied =
                    sent instanceof AsUserCommand as
                            && !as.superuser()
                            && state.equals(SqlState.INSUFFICIENT_PRIVILEGE);
            assertThat(!possible || denied || NO_ROOM.contains(state))
                    .as("a draw was refused: %s", answer)
                    .isTrue();
            return false;
        }
        assertThat(possible).as("a draw must be refused: %s", answer).isTrue();
        assertThat(values.count()).isEqualTo(left);
        CounterId id = s.id(choice);
        assertThat(hasNotice(answer, SqlState.COUNTER_SKIPPED))
                .as("the warning about a margin")
                .isEqualTo(s.skip > 0 && !s.tracks.containsKey(id));
        Track track = s.track(id);
        track.latestDay = s.orderedDay(choice.day());
        for (long i = 0; i < left; i++) {
            long number = s.draw(track);
            assertThat(values.value(i)).isEqualTo(number);
            assertThat(
                            s.definition.cycle()
                                    || s.keys.values().stream()
                                            .noneMatch(
                                                    key ->
                                                            key.number == number
                                                                    && key.counter.equals(id)))
                    .as("%d has a key already", number)
                    .isTrue();
            if (s.definition.accounts()) {
                assertThat(track.accounted.add(number))
                        .as("%d is issued for the first time", number)
                        .isTrue();
                track.accounts.put(number, Account.State.OPEN);
            }
        }
        return true;
    }

    private void changed(
            String name,
            ModelSequence s,
            CounterChoice choice,
            Command command,
            boolean hadAccounts,
            Answer answer) {
        boolean endsKeys = false;
        if (command instanceof SetValueCommand set) {
            Track track = s.track(s.id(choice));
            boolean forward =
                    s.definition.increment() > 0
                            ? set.value() > track.last
                            : set.value() < track.last;
            track.last = set.value();
            track.called = set.called();
            track.latestDay =
                    Math.max(forward ? track.latestDay : Days.NONE, s.orderedDay(choice.day()));
            endsKeys = !s.hasCounters() && !hadAccounts;
        } else if (command instanceof AlterSequenceCommand alter) {
            boolean wasOrdered = s.definition.numbering().datesInOrder();
            altered(s, requireNonNull(cluster.info(name)).definition(), alter);
            if (wasOrdered != s.definition.numbering().datesInOrder()) {
                s.tracks.forEach(
                        (id, track) -> track.latestDay = s.orderedDay(dayOfLastAccount(name, id)));
            }
            endsKeys = alter.restart() && !(hadAccounts && s.definition.accounts());
        } else {
            movedOrRecorded(s, choice, command, answer);
            return;
        }
        long lost =
                endsKeys
                        ? s.keys.values().stream().filter(key -> !key.mayHaveExpired).count()
                        : s.forgetKeysAhead();
        if (endsKeys) {
            s.keys.clear();
        }
        assertThat(lost == 0 || hasNotice(answer, Answer.FORGOTTEN))
                .as("a warning about %d forgotten keys: %s", lost, answer)
                .isTrue();
    }

    private int dayOfLastAccount(String name, CounterId id) {
        AccountList list = state.accounts(name, id);
        Iterator<Account> latest =
                list == null
                        ? Collections.emptyIterator()
                        : list.between(Long.MIN_VALUE, Long.MAX_VALUE, false, true);
        Account last = latest.hasNext() ? latest.next() : null;
        return last == null
                ? Days.NONE
                : last.summary() == null ? last.day() : last.summary().lastDay();
    }

    private static void altered(
            ModelSequence s, SequenceDefinition to, AlterSequenceCommand alter) {
        Track own = s.hasCounters() ? null : s.track(new CounterId("", Days.NONE));
        assertThat(to.isProtected())
                .isEqualTo(
                        Objects.requireNonNullElse(
                                alter.options().isProtected(), s.definition.isProtected()));
        assertThat(to.isProtected() && s.definition.accounts() && !to.accounts())
                .as("it loses its accounts though protected")
                .isFalse();
        s.definition = to;
        if (own != null && s.hasCounters()) {
            s.tracks.clear();
        } else if (own != null && alter.restart()) {
            own.last = Objects.requireNonNullElse(alter.restartWith(), to.start());
            own.called = false;
        } else if (own == null && !s.hasCounters() && alter.restart()) {
            s.track(new CounterId("", Days.NONE)).last =
                    Objects.requireNonNullElse(alter.restartWith(), to.start());
        }
        for (Track track : s.tracks.values()) {
            if (!to.accounts()) {
                track.accounts.clear();
                track.accounted.clear();
                track.summarized.clear();
            }
        }
    }

    /** These commands never move a position back, and never forget a key. */
    private void movedOrRecorded(
            ModelSequence s, CounterChoice choice, Command command, Answer answer) {
        if (command instanceof AdvanceCommand advance) {
            s.advance(s.track(s.id(choice)), advance.value());
        } else if (command instanceof AdvanceCountersCommand advance) {
            advance.positions().forEach(position -> advanceCounter(s, position));
        } else if (command instanceof AlterCountersCommand alter) {
            s.closedBefore =
                    alter.setting() == AlterCounters.Setting.CLOSE_BEFORE
                            ? (int) alter.value()
                            : s.closedBefore;
            s.skip =
                    alter.setting() == AlterCounters.Setting.NEW_COUNTERS_SKIP
                            ? alter.value()
                            : s.skip;
        } else if (command instanceof EndNumbersCommand end) {
            Account.State state = end.reason() == null ? Account.State.SETTLED : Account.State.VOID;
            for (long number : end.numbers()) {
                assertThat(record(s.track(s.id(choice)), number, state))
                        .isIn(null, Account.State.OPEN, state);
            }
        } else if (command instanceof ForgetNumbersCommand forget) {
            assertThat(s.definition.isProtected()).as("it forgets though protected").isFalse();
            Map<Long, Account.State> accounts = s.peek(s.id(choice)).accounts;
            accounts.forEach(
                    (number, state) ->
                            assertThat(
                                            state == Account.State.OPEN
                                                    && s.order(number, forget.upTo()) <= 0)
                                    .isFalse());
            // A range that reaches beyond the number stays whole.
            AccountList left = state.accounts(forget.name(), s.id(choice));
            Account around = left == null ? null : left.find(forget.upTo());
            boolean stays =
                    around != null && around.summary() != null && around.last() != forget.upTo();
            long first = around == null ? 0 : around.number();
            accounts.keySet()
                    .removeIf(
                            number ->
                                    stays
                                            ? s.order(number, first) < 0
                                            : s.order(number, forget.upTo()) <= 0);
            s.peek(s.id(choice)).summarized.keySet().retainAll(accounts.keySet());
        } else if (command instanceof RestoreAccountsCommand restore) {
            restored(s, restore, ((Answer.Created) answer).count() > 0);
        }
    }

    private static Account.@Nullable State record(Track track, long number, Account.State state) {
        track.accounted.add(number);
        return track.accounts.put(number, state);
    }

    /** A counter that is already further stays where it is. */
    private static void advanceCounter(ModelSequence s, AdvanceCounters.Position to) {
        CounterId id = s.id(new CounterChoice(to.series(), to.day()));
        Track known = s.tracks.get(id);
        if (known == null
                || (!s.hasPassed(known, to.value())
                        && s.order(
                                        s.upcoming(to.value(), to.called()),
                                        s.upcoming(known.last, known.called))
                                > 0)) {
            Track track = s.track(id);
            track.last = to.value();
            track.called = to.called();
        }
        s.track(id).latestDay = Math.max(s.track(id).latestDay, s.orderedDay(to.day()));
    }

    private void restored(ModelSequence s, RestoreAccountsCommand restore, boolean changed) {
        AccountBatch batch = AccountBatch.unpack(restore.packed());
        if (batch.checkOnly()) {
            return;
        }
        AccountEntry entry = batch.entries().get(0);
        Track track = s.track(s.id(batch.counter()));
        if (changed && entry.summary() != null) {
            SummaryModel.restored(s, s.id(batch.counter()), entry, replaced);
        } else if (changed && !entry.key().isEmpty()) {
            addKey(s, batch.counter(), entry.key(), entry.number());
        }
        AccountList now = state.accounts(restore.name(), s.id(batch.counter()));
        boolean forgotten =
                now == null
                        || (now.forgotten() != null
                                && s.order(entry.number(), requireNonNull(now.forgotten())) <= 0);
        Account.State state =
                switch (entry.kind()) {
                    case OPEN -> Account.State.OPEN;
                    case VOID -> Account.State.VOID;
                    case SETTLED, STORED -> Account.State.SETTLED;
                    default -> null;
                };
        if (state != null
                && !forgotten
                && track.accounts.getOrDefault(entry.number(), Account.State.OPEN)
                        == Account.State.OPEN) {
            record(track, entry.number(), state);
        }
    }

    void verify(String name) {
        state.verify(name, sequences.get(name));
    }
}
