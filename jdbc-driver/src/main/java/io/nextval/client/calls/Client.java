package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.IdWait;
import io.nextval.client.cluster.CallWindow;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.cluster.Node;
import io.nextval.client.cluster.RetryingCall;
import io.nextval.client.connection.Dns;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Resolver;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.sequences.SequenceHandles;
import io.nextval.client.sequences.SetOutcome;
import io.nextval.client.sequences.SetValueRequest;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.writes.CommandRequest;
import io.nextval.client.writes.ExactlyOnceCall;
import io.nextval.client.writes.PendingCall;
import io.nextval.client.writes.WriteRequest;
import io.nextval.routing.text.StatementShape;
import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Ping;
import io.nextval.wire.Pong;
import io.nextval.wire.Program;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ProgramKind;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The client of one cluster, obtained from {@link Clients} and shared by the JVM's connections that
 * have the same settings. Thread-safe.
 */
public final class Client {

    private final Cluster cluster;
    private final ProgramCache programs;
    private final SequenceHandles sequences;
    private final IdentityLookup identities;
    private final CallWindow queries = new CallWindow(ClientLimits.READS_MAX);
    private final CallWindow compilations = new CallWindow(ClientLimits.READS_MAX);
    private volatile boolean missed;

    Client(ClientSettings settings) {
        this(settings, Dns.OF_THE_JVM, ClientLimits.CONNECTING_PATIENCE_NANOS);
    }

    Client(ClientSettings settings, Resolver resolver, long connectingPatienceNanos) {
        this.cluster = new Cluster(settings, resolver, connectingPatienceNanos);
        this.programs = new ProgramCache(settings.gateway());
        this.sequences = new SequenceHandles(cluster);
        this.identities = new IdentityLookup(cluster);
    }

    public Cluster cluster() {
        return cluster;
    }

    public IdentityLookup identities() {
        return identities;
    }

    /** Returns the cached plan of a statement, or null. Contacts no server. */
    public @Nullable PreparedProgram known(String schema, String sql) {
        return known(schema, sql, List.of());
    }

    /** Returns the cached plan of a statement with these sequence names bound, or null. */
    public @Nullable PreparedProgram known(String schema, String sql, List<NameArgument> names) {
        PreparedProgram known = programs.get(schema, sql, names);
        StatementShape shape = known == null && names.isEmpty() ? StatementShape.of(sql) : null;
        if (shape == null) {
            return known;
        }
        PreparedProgram plan = programs.get(schema, shape.sql(), names);
        return plan == null ? null : plan.of(sql, shape);
    }

    /** Returns the plan of a statement. A server compiles it unless it or its shape is cached. */
    public PreparedProgram compile(
            String schema, String sql, List<NameArgument> names, Deadline deadline)
            throws ClientException {
        PreparedProgram known = known(schema, sql, names);
        if (known != null) {
            return known;
        }
        StatementShape shape = names.isEmpty() ? StatementShape.of(sql) : null;
        PreparedProgram shared = shape == null ? null : compile(schema, sql, shape, deadline);
        return shared != null ? shared : compileAsWritten(schema, sql, names, deadline);
    }

    /**
     * Returns null if the shape has no plan for the text, whose own error is then the right one.
     */
    private @Nullable PreparedProgram compile(
            String schema, String sql, StatementShape shape, Deadline deadline)
            throws ClientException {
        try {
            return compileAsWritten(schema, shape.sql(), List.of(), deadline).of(sql, shape);
        } catch (ClientException e) {
            if (e.retry() != Retry.NEVER) {
                throw e;
            }
            return null;
        }
    }

    private PreparedProgram compileAsWritten(
            String schema, String sql, List<NameArgument> names, Deadline deadline)
            throws ClientException {
        checkText(sql);
        for (NameArgument name : names) {
            checkText(name.text());
        }
        IdWait.needs(cluster);
        Frame reply = askAnyNode(new Compile(schema, sql, names), deadline);
        if (!(reply instanceof Program program)) {
            throw ClientException.of(reply);
        }
        List<SequenceHandle> handles = new ArrayList<>();
        for (SequenceRef sequence : program.sequences()) {
            handles.add(sequences.of(sequence, deadline));
        }
        PreparedProgram prepared = new PreparedProgram(schema, sql, names, program, handles);
        programs.put(prepared);
        return prepared;
    }

    /**
     * Executes a command exactly once in the group that owns its slot, or any other statement as a
     * query on any node.
     */
    public Result execute(
            PreparedProgram prepared, List<@Nullable Object> parameters, Deadline deadline)
            throws ClientException {
        return execute(prepared, parameters, ZoneOffset.UTC, deadline);
    }

    /** Executes a statement for a session whose time zone, used for dates, is {@code zone}. */
    public Result execute(
            PreparedProgram prepared,
            List<@Nullable Object> parameters,
            ZoneId zone,
            Deadline deadline)
            throws ClientException {
        if (prepared.isNumberOfKey()) {
            return keyCall(prepared, parameters, zone, deadline).awaitCombined();
        }
        Program program = prepared.program();
        Execute text = text(prepared, parameters, zone);
        if (program.kind() == ProgramKind.COMMAND && !prepared.givesRows()) {
            prepared.sequences().forEach(SequenceHandle::forgetRecentId); // dropped or renamed
        }
        Frame reply =
                program.kind() == ProgramKind.COMMAND
                        ? once(
                                new CommandRequest(program.slot(), text),
                                prepared.givesRows(),
                                deadline)
                        : askAnyNode(text, deadline);
        return result(reply);
    }

    private static Execute text(
            PreparedProgram prepared, List<@Nullable Object> parameters, ZoneId zone)
            throws ClientException {
        checkTexts(parameters);
        return new Execute(
                -1,
                null,
                prepared.schema(),
                prepared.sentSql(),
                prepared.sentParameters(parameters),
                zone.equals(ZoneOffset.UTC) ? Execute.UTC : zone.getId());
    }

    /**
     * Starts a {@linkplain PreparedProgram#isServerCall call of a server}. It is for the server's
     * ports; only retries take a thread. Once the deadline is over, nothing more is sent.
     */
    public CompletableFuture<Result> start(
            PreparedProgram prepared,
            List<@Nullable Object> parameters,
            ZoneId zone,
            Deadline deadline,
            Executor retries)
            throws ClientException {
        int slot = prepared.program().slot();
        if (prepared.isNumberOfKey()) {
            KeyCall call = keyCall(prepared, parameters, zone, deadline);
            return PendingCall.start(
                    cluster.groupOf(slot),
                    () -> deadline.isOver() ? null : call.offer(),
                    retries,
                    () -> deadline.isOver() ? call.end() : call.await());
        }
        WriteRequest request = new CommandRequest(slot, text(prepared, parameters, zone));
        ExactlyOnceCall call = new ExactlyOnceCall(cluster, request, System.currentTimeMillis());
        return PendingCall.start(
                cluster.groupOf(slot),
                () -> deadline.isOver() ? null : call.offer(),
                retries,
                () -> {
                    Frame reply = deadline.isOver() ? null : call.run(deadline);
                    return result(replyOrTimeout(call, reply, deadline));
                });
    }

    private static Result result(Frame reply) throws ClientException {
        if (reply instanceof Result result) {
            return result;
        }
        throw ClientException.of(reply);
    }

    /**
     * Executes CREATE SEQUENCE statements in order, each exactly once, and stops before the first
     * that would cause an error or a notice. Returns how many were executed.
     *
     * @throws ClientException 08007 if any number of them may have been executed
     */
    public int createEach(String schema, List<@Nullable Object> statements, Deadline deadline)
            throws ClientException {
        WriteRequest request =
                new CommandRequest(
                        Program.CATALOG_SLOT, schema, Execute.EACH, statements, Execute.UTC);
        Frame reply;
        try {
            reply = once(request, deadline);
        } catch (ClientException e) {
            throw e.retry() == Retry.UNKNOWN ? ofSeveral(e, statements.size() - 1) : e;
        }
        return (int) result(reply).updateCount();
    }

    private static ClientException ofSeveral(ClientException e, int others) {
        return e.at(
                e.getMessage()
                        + "; this also applies to the next "
                        + others
                        + " CREATE SEQUENCE statements",
                0);
    }

    /**
     * Requests the numbers of several keys, which are all sent before the first reply is awaited.
     * The calls are independent, so those after a failure may succeed.
     *
     * @return the outcomes of the first calls, at least one; the other calls were not sent
     */
    public List<KeyOutcome> numbersOfKeys(
            List<PreparedProgram> prepared,
            List<List<@Nullable Object>> parameters,
            ZoneId zone,
            Deadline deadline) {
        int slot = prepared.isEmpty() ? Program.CATALOG_SLOT : prepared.get(0).program().slot();
        GroupRoute owner = cluster.groupOf(slot);
        CallWindow.Place place;
        try {
            place = owner == null ? null : owner.window().await(slot, prepared.size(), deadline);
        } catch (ClientException unsent) {
            return List.of(new KeyOutcome.Failed(unsent));
        }
        try (place) {
            return new KeyBatch(cluster, identities, deadline)
                    .run(
                            prepared.size(),
                            i -> keyCall(prepared.get(i), parameters.get(i), zone, deadline));
        }
    }

    /**
     * Prepares one execution of a program that {@linkplain PreparedProgram#isNumberOfKey has a
     * key}.
     */
    public KeyCall keyCall(
            PreparedProgram prepared,
            List<@Nullable Object> parameters,
            ZoneId zone,
            Deadline deadline)
            throws ClientException {
        return new KeyCall(
                cluster, identities, prepared, text(prepared, parameters, zone), deadline);
    }

    /**
     * Executes a command exactly once in the group that owns {@code slot}. Unqualified names refer
     * to {@code schema}.
     */
    Result command(int slot, String schema, String sql, Deadline deadline) throws ClientException {
        return result(
                once(new CommandRequest(slot, schema, sql, List.of(), Execute.UTC), deadline));
    }

    /**
     * Sets the sequence's last value exactly once, or its next value if {@code called} is false.
     *
     * @throws ClientException 08007 if it may or may not have been set
     */
    public SetOutcome setValue(
            SequenceHandle sequence, long value, boolean called, Deadline deadline)
            throws ClientException {
        Frame reply = once(new SetValueRequest(sequence, value, called), deadline);
        if (!(reply instanceof Granted granted)) {
            throw ClientException.of(reply);
        }
        sequence.learn(granted.sequenceId());
        return new SetOutcome(granted.sequenceId(), granted.notices());
    }

    /** Returns as soon as any node has answered a ping. */
    public void ping(long timeoutNanos) throws ClientException {
        boolean found = false;
        try {
            Frame reply = askAnyNode(new Ping(), Deadline.after(timeoutNanos));
            if (!(reply instanceof Pong)) {
                throw ClientException.of(reply);
            }
            found = true;
        } finally {
            missed = !found;
        }
    }

    /**
     * Checks that a node is reachable. Returns immediately if a connection is open and the last
     * ping did not fail; otherwise waits for a node to answer a ping.
     *
     * @throws ClientException 08001 with the reason why no node is reachable
     */
    public void reach(long patienceNanos) throws ClientException {
        if (!missed && cluster.breaker().outage() == null && cluster.anyOpenLink() != null) {
            return;
        }
        try {
            ping(patienceNanos);
        } catch (ClientException e) {
            String outage = cluster.breaker().outage();
            String reasons = outage != null ? outage : cluster.unreachable();
            throw new ClientException(
                    "08001",
                    Retry.SAFE,
                    "cannot connect to any node: " + (reasons == null ? e.getMessage() : reasons),
                    e);
        }
    }

    /** Notes that this client may have moved, altered or dropped a sequence of the slot. */
    public void changed(int slot) {
        cluster.changed(slot);
    }

    /** Returns the version of a connected server, or an empty string. */
    public String serverVersion() {
        for (Node node : cluster.nodes()) {
            Link link = node.openLink();
            if (link != null) {
                return link.welcome().serverVersion();
            }
        }
        return "";
    }

    /** Returns the id of the cluster, or an empty string if no node has reported it yet. */
    public String clusterId() {
        UUID id = cluster.identity().id();
        return id == null ? "" : id.toString();
    }

    void connect(long deadlineNanos) throws ClientException {
        cluster.discovery().connect(deadlineNanos);
    }

    void close() {
        cluster.close();
        programs.close();
    }

    private Frame once(WriteRequest request, Deadline deadline) throws ClientException {
        return once(request, false, deadline);
    }

    /** Draws and settlements are {@code combined}; other commands may take long. */
    private Frame once(WriteRequest request, boolean combined, Deadline deadline)
            throws ClientException {
        ExactlyOnceCall call = new ExactlyOnceCall(cluster, request, System.currentTimeMillis());
        return replyOrTimeout(
                call, combined ? call.runCombined(deadline) : call.runInTurn(deadline), deadline);
    }

    private static Frame replyOrTimeout(
            ExactlyOnceCall call, @Nullable Frame reply, Deadline deadline) throws ClientException {
        if (reply != null) {
            return reply;
        }
        boolean unknown = call.outcomeUnknown();
        ClientException refusal = call.refusal();
        Frame late = call.giveUp();
        if (late != null) {
            return late;
        }
        if (unknown) {
            throw new ClientException(
                    ClientException.MAYBE_DONE,
                    Retry.UNKNOWN,
                    "no answer within "
                            + deadline.timeoutNanos() / 1_000_000
                            + " ms ("
                            + call.reason()
                            + "); "
                            + ClientException.PERHAPS_EXECUTED);
        }
        throw refusal != null
                ? refusal
                : ClientException.noAnswer(deadline, call.reason(), ClientException.NOTHING_DONE);
    }

    private Frame askAnyNode(Frame request, Deadline deadline) throws ClientException {
        CallWindow.Place place =
                request instanceof Execute query
                        ? queries.await(query.sql().hashCode(), 1, deadline)
                        : compilations.await(
                                request instanceof Compile text ? text.sql().hashCode() : 0,
                                1,
                                deadline);
        try (place) {
            PreparedProgram known =
                    request instanceof Compile text
                            ? programs.get(text.schema(), text.sql(), text.names())
                            : null;
            return known != null
                    ? known.program()
                    : answer(new RetryingCall(cluster, null, request), deadline);
        }
    }

    /** Returns the definite response to a request that changes nothing. */
    static Frame answer(RetryingCall call, Deadline deadline) throws ClientException {
        Frame reply = call.drive(deadline);
        if (reply == null) {
            reply = call.giveUp();
        }
        if (reply == null) {
            Failure refusal = call.refusal();
            throw refusal != null
                    ? new ClientException(refusal)
                    : ClientException.noAnswer(
                            deadline, call.reason(), ClientException.NOTHING_DONE);
        }
        return reply;
    }

    private static void checkTexts(List<@Nullable Object> parameters) throws ClientException {
        for (Object parameter : parameters) {
            if (parameter instanceof String text) {
                checkText(text);
            }
        }
    }

    private static void checkText(String text) throws ClientException {
        if (text.length() > ClientLimits.SQL_CHARS_MAX) {
            throw new ClientException(
                    "54000",
                    Retry.NEVER,
                    "a statement of "
                            + text.length()
                            + " characters exceeds the limit of "
                            + ClientLimits.SQL_CHARS_MAX);
        }
        if (hasSurrogate(text) && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new ClientException(
                    "22021", Retry.NEVER, "the statement has an unpaired surrogate character");
        }
    }

    private static boolean hasSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }
}
