package io.nextval.wire.codec;

import io.nextval.wire.Compile;
import io.nextval.wire.Envelope;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.FrameType;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Hello;
import io.nextval.wire.InOrder;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Ping;
import io.nextval.wire.Register;
import io.nextval.wire.Reserve;
import io.nextval.wire.SaslInitial;
import io.nextval.wire.SaslResponse;
import io.nextval.wire.SetValue;
import io.nextval.wire.Ticket;
import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;
import io.nextval.wire.program.NameArgument;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The fields of the frames that a client sends, in their order on the wire. */
final class ClientFrames {
    /** The flags of an Execute. */
    private static final int HAS_TICKET = 1;

    private static final int HAS_TIME_ZONE = 2;

    private ClientFrames() {}

    static void write(Frame frame, WireWriter out) {
        switch (frame.type()) {
            case FrameType.NEXT -> next((Next) frame, out);
            case FrameType.NEXT_BY_NAME -> nextByName((NextByName) frame, out);
            case FrameType.NUMBER_FOR -> numberFor((NumberFor) frame, out);
            case FrameType.IN_ORDER ->
                    out.list(((InOrder) frame).requests(), ClientFrames::enclosed);
            case FrameType.HELLO -> hello((Hello) frame, out);
            case FrameType.REGISTER -> {
                Register register = (Register) frame;
                out.unsigned(register.group());
                out.uuid(register.clientId());
            }
            case FrameType.EXECUTE -> execute((Execute) frame, out);
            case FrameType.SET_VALUE -> setValue((SetValue) frame, out);
            case FrameType.COMPILE -> {
                Compile compile = (Compile) frame;
                out.string(compile.schema());
                out.string(compile.sql());
                out.list(
                        compile.names(),
                        (w, name) -> {
                            w.unsigned(name.parameter());
                            w.string(name.text());
                        });
            }
            case FrameType.RESERVE -> reserve((Reserve) frame, out);
            case FrameType.SASL_INITIAL -> {
                SaslInitial initial = (SaslInitial) frame;
                out.string(initial.mechanism());
                out.string(initial.data());
            }
            case FrameType.SASL_RESPONSE -> out.string(((SaslResponse) frame).data());
            case FrameType.GET_TOPOLOGY, FrameType.PING -> {}
            default -> throw new AssertionError(frame);
        }
    }

    static Frame read(int type, WireReader in) {
        return switch (type) {
            case FrameType.NEXT ->
                    new Next(in.unsignedInt(), ticket(in), in.unsigned(), in.count(), in.bool());
            case FrameType.NEXT_BY_NAME ->
                    new NextByName(
                            in.unsignedInt(),
                            ticket(in),
                            in.string(),
                            in.string(),
                            in.count(),
                            in.bool());
            case FrameType.NUMBER_FOR ->
                    new NumberFor(in.unsignedInt(), in.string(), in.string(), in.string());
            case FrameType.IN_ORDER -> inOrder(in);
            case FrameType.HELLO -> hello(in);
            case FrameType.REGISTER -> new Register(in.unsignedInt(), in.uuid());
            case FrameType.EXECUTE -> execute(in);
            case FrameType.SET_VALUE ->
                    new SetValue(
                            in.unsignedInt(),
                            ticket(in),
                            in.string(),
                            in.string(),
                            in.signed(),
                            in.bool());
            case FrameType.COMPILE ->
                    new Compile(in.string(), in.string(), in.list(ClientFrames::nameArgument));
            case FrameType.RESERVE ->
                    new Reserve(in.unsignedInt(), ticket(in), in.string(), in.string(), in.count());
            case FrameType.SASL_INITIAL -> new SaslInitial(in.string(), in.string());
            case FrameType.SASL_RESPONSE -> new SaslResponse(in.string());
            case FrameType.GET_TOPOLOGY -> new GetTopology();
            case FrameType.PING -> new Ping();
            default -> throw new WireException("unknown frame type 0x" + Integer.toHexString(type));
        };
    }

    private static void next(Next next, WireWriter out) {
        out.unsigned(next.group());
        ticket(next.ticket(), out);
        out.unsigned(next.sequenceId());
        out.unsigned(next.count());
        out.bool(next.atomic());
    }

    private static void nextByName(NextByName next, WireWriter out) {
        out.unsigned(next.group());
        ticket(next.ticket(), out);
        out.string(next.schema());
        out.string(next.name());
        out.unsigned(next.count());
        out.bool(next.atomic());
    }

    private static void numberFor(NumberFor request, WireWriter out) {
        out.unsigned(request.group());
        out.string(request.schema());
        out.string(request.name());
        out.string(request.key());
    }

    private static void enclosed(WireWriter out, Envelope request) {
        out.u8(request.frame().type());
        out.unsigned(request.requestId());
        write(request.frame(), out);
    }

    private static InOrder inOrder(WireReader in) {
        List<Envelope> requests = new ArrayList<>();
        for (int left = in.listLength(InOrder.REQUESTS_MAX); left > 0; left--) {
            int type = in.u8();
            int requestId = in.unsignedInt();
            Frame request =
                    type == FrameType.NUMBER_FOR || type == FrameType.EXECUTE
                            ? read(type, in)
                            : null;
            if (request == null || (request instanceof Execute text && text.ticket() != null)) {
                throw new WireException(
                        "InOrder carries only NumberFor, and Execute without a ticket");
            }
            requests.add(new Envelope(requestId, request));
        }
        return new InOrder(requests);
    }

    private static void setValue(SetValue set, WireWriter out) {
        out.unsigned(set.group());
        ticket(set.ticket(), out);
        out.string(set.schema());
        out.string(set.name());
        out.signed(set.value());
        out.bool(set.called());
    }

    private static void reserve(Reserve reserve, WireWriter out) {
        out.unsigned(reserve.group());
        ticket(reserve.ticket(), out);
        out.string(reserve.schema());
        out.string(reserve.name());
        out.unsigned(reserve.count());
    }

    private static NameArgument nameArgument(WireReader in) {
        int parameter = in.unsignedInt();
        if (parameter == 0) {
            throw new WireException("a name for parameter 0");
        }
        return new NameArgument(parameter, in.string());
    }

    private static void execute(Execute execute, WireWriter out) {
        out.signed(execute.group());
        Ticket ticket = execute.ticket();
        out.u8((ticket != null ? HAS_TICKET : 0) | (execute.hasTimeZone() ? HAS_TIME_ZONE : 0));
        if (ticket != null) {
            ticket(ticket, out);
        }
        out.string(execute.schema());
        out.string(execute.sql());
        out.list(execute.parameters(), WireWriter::value);
        if (execute.hasTimeZone()) {
            out.string(execute.timeZone());
        }
    }

    private static Execute execute(WireReader in) {
        int group = in.signedInt();
        int flags = in.u8();
        if ((flags & ~(HAS_TICKET | HAS_TIME_ZONE)) != 0) {
            throw new WireException("unknown flags " + flags + " in Execute");
        }
        Execute execute =
                new Execute(
                        group,
                        (flags & HAS_TICKET) != 0 ? ticket(in) : null,
                        in.string(),
                        in.string(),
                        in.list(WireReader::value),
                        (flags & HAS_TIME_ZONE) != 0 ? in.string() : Execute.UTC);
        if ((flags & HAS_TIME_ZONE) != 0 && !execute.hasTimeZone()) {
            throw new WireException("Execute names the time zone UTC, which is sent as none");
        }
        return execute;
    }

    private static void hello(Hello hello, WireWriter out) {
        out.fixed32(WireLimits.MAGIC);
        out.unsigned(hello.versionMin());
        out.unsigned(hello.versionMax());
        out.string(hello.clientName());
        out.unsigned(hello.properties().size());
        for (Map.Entry<String, String> property : new TreeMap<>(hello.properties()).entrySet()) {
            out.string(property.getKey());
            out.string(property.getValue());
        }
    }

    private static Hello hello(WireReader in) {
        if (in.fixed32() != WireLimits.MAGIC) {
            throw new WireException("Hello does not start with NXTV");
        }
        int versionMin = in.unsignedInt();
        int versionMax = in.unsignedInt();
        String clientName = in.string();
        int count = in.listLength(WireLimits.LIST_ITEMS_MAX);
        Map<String, String> properties = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            String key = in.string();
            if (properties.put(key, in.string()) != null) {
                throw new WireException("property " + key + " is given twice");
            }
        }
        return new Hello(versionMin, versionMax, clientName, properties);
    }

    private static void ticket(Ticket ticket, WireWriter out) {
        out.unsigned(ticket.registration());
        out.unsigned(ticket.call());
        out.unsigned(ticket.answeredBelow());
    }

    private static Ticket ticket(WireReader in) {
        return new Ticket(in.unsigned(), in.unsigned(), in.unsigned());
    }
}
