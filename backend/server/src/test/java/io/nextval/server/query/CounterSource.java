package io.nextval.server.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.query.run.CatalogState;
import io.nextval.server.query.run.GroupSequences;
import io.nextval.server.query.run.NodeRow;
import io.nextval.server.query.run.QuerySource;
import io.nextval.server.query.run.SequenceChoice;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Proxy;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A source over the state machine of one group. It records which counters a query touches. */
final class CounterSource implements QuerySource {
    private final ListedSource cluster = new ListedSource();
    private final GroupState group = GroupState.empty(1);
    private final long registration;
    private long requests;

    /** How many counters were read. */
    final AtomicLong visited = new AtomicLong();

    /** The counters whose accounts were asked for, as series and day. */
    final Set<String> opened = ConcurrentHashMap.newKeySet();

    /** How many accounts were read in order, and not looked up. */
    final AtomicLong scanned = new AtomicLong();

    /** How many sequences had their names tested. */
    final AtomicLong named = new AtomicLong();

    CounterSource() {
        List<Command> first =
                List.of(
                        new AdoptSlotsCommand(0, 4095),
                        new RegisterClientCommand(0, new UUID(0, 1)));
        registration = ((Answer.Registered) group.apply(new Batch(0, first)).get(1)).registration();
    }

    /** Applies a command that must succeed, at a wall-clock time. */
    Answer apply(long wallMillis, Function<Ticket, Command> command) {
        requests++;
        Ticket ticket = new Ticket(registration, requests, requests);
        Answer answer =
                group.apply(new Batch(0, wallMillis, List.of(command.apply(ticket)))).get(0);
        assertThat(answer).isNotInstanceOf(Answer.Rejected.class);
        return answer;
    }

    @Override
    public CompletableFuture<Supplier<List<CounterList>>> counters(Predicate<SequenceName> test) {
        named.addAndGet(group.sequenceList().size());
        return watched(group.sequenceList().counters(test));
    }

    @Override
    public CompletableFuture<Supplier<List<CounterList>>> countersOf(SequenceName name) {
        var info = group.sequenceInfo(name.schema(), name.name());
        return watched(
                group.counters().sequence(info == null ? 0 : info.id(), 0).counters(name::equals));
    }

    private CompletableFuture<Supplier<List<CounterList>>> watched(List<CounterList> found) {
        List<CounterList> lists = found.stream().<CounterList>map(Watched::new).toList();
        return CompletableFuture.completedFuture(() -> lists);
    }

    private final class Watched implements CounterList {
        private final CounterList list;

        Watched(CounterList list) {
            this.list = list;
        }

        @Override
        public SequenceInfo sequence() {
            return list.sequence();
        }

        @Override
        public Iterator<CounterInfo> from(long key) {
            Iterator<? extends CounterInfo> counters = list.from(key);
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return counters.hasNext();
                }

                @Override
                public CounterInfo next() {
                    return watched(counters.next());
                }
            };
        }

        @Override
        public @Nullable CounterInfo find(String series, int periodStart) {
            CounterInfo found = list.find(series, periodStart);
            return found == null ? null : watched(found);
        }
    }

    private CounterInfo watched(CounterInfo of) {
        visited.incrementAndGet();
        return new WatchedCounter(
                of.key(),
                of.series(),
                of.periodStart(),
                of.lastValue(),
                of.isCalled(),
                counted(of.accounts()),
                opened);
    }

    private @Nullable AccountList counted(@Nullable AccountList accounts) {
        return accounts == null
                ? null
                : (AccountList)
                        Proxy.newProxyInstance(
                                AccountList.class.getClassLoader(),
                                new Class<?>[] {AccountList.class},
                                (proxy, method, arguments) -> {
                                    Object result = method.invoke(accounts, arguments);
                                    return result instanceof Iterator<?> all
                                            ? counted(all)
                                            : result;
                                });
    }

    private Iterator<Object> counted(Iterator<?> accounts) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return accounts.hasNext();
            }

            @Override
            public Object next() {
                scanned.incrementAndGet();
                return accounts.next();
            }
        };
    }

    private record WatchedCounter(
            long key,
            String series,
            int periodStart,
            long lastValue,
            boolean isCalled,
            @Nullable AccountList accounts,
            Set<String> opened)
            implements CounterInfo {
        @Override
        public int latestDay() {
            return Days.NONE;
        }

        @Override
        public @Nullable AccountList accounts() {
            if (accounts != null) {
                opened.add(series + " " + Days.text(periodStart));
            }
            return accounts;
        }
    }

    @Override
    public CompletableFuture<List<SequenceRow>> sequences(@Nullable Set<QualifiedName> names) {
        return CompletableFuture.completedFuture(
                GroupSequences.rows(
                        List.of(new GroupSequences(1, group.sequenceList())), SequenceChoice.ALL));
    }

    @Override
    public CompletableFuture<CatalogState> catalogState() {
        return cluster.catalogState();
    }

    @Override
    public List<NodeRow> nodes() {
        return cluster.nodes();
    }

    @Override
    public List<GroupInfo> groups() {
        return cluster.groups();
    }

    @Override
    public List<SlotRun> slots() {
        return cluster.slots();
    }

    @Override
    public List<SettingRow> settings() {
        return cluster.settings();
    }
}
