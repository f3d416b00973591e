package io.nextval.server.endpoint.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.instruments.CallKind;
import io.nextval.server.instruments.CallOutcome;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Next;
import io.nextval.wire.SetValue;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(10)
class SlowCallTest {
    private static final long MS = 1_000_000;
    private static final Ticket TICKET = new Ticket(1, 1, 1);
    private static final ClientInfo CLIENT =
            new ClientInfo(2, SessionUser.nobody("eve\"\n"), "shop", "10.0.0.7:1234");

    private static SlowCall call(
            Frame request, CallKind kind, @Nullable EntryTimes entry, long answeredMillis) {
        return new SlowCall(
                request, kind, CallOutcome.OK, CLIENT, 0, entry, answeredMillis * MS, 900 * MS);
    }

    private static EntryTimes entry() {
        EntryTimes entry = new EntryTimes(2 * MS);
        entry.applied(792 * MS, 807 * MS, 808 * MS);
        return entry;
    }

    @Test
    void reportsTheTimeOfEachPhase() {
        SlowCall call = call(new Next(1, TICKET, 77, 3, false), CallKind.NEXT, entry(), 808);
        assertThat(call.text((group, id) -> "public.s" + id))
                .isEqualTo(
                        "NEXTVAL of 3 numbers of sequence \"public.s77\", 900 ms: queue 2, log 790,"
                                + " followers 15, apply 1, reply 92; user \"eve\\\"\\u000a\" from"
                                + " 10.0.0.7:1234, application \"shop\"");
    }

    @Test
    void doesNotCountDeliberateWaits() {
        SlowCall call =
                call(
                        new SetValue(1, TICKET, "public", "c", 5, true),
                        CallKind.SETVAL,
                        entry(),
                        898);
        assertThat(call.text((group, id) -> "")).contains("apply 1, outcome 90, reply 2;");
        assertThat(call.nanos()).isEqualTo(810 * MS);
    }

    @Test
    void logsNoPassword() {
        String sql = "CREATE USER eve PASSWORD 'secret'";
        SlowCall call =
                call(new Execute(-1, null, "public", sql, List.of()), CallKind.SQL, null, 899);
        assertThat(call.text((group, id) -> ""))
                .startsWith("\"CREATE USER eve \", 900 ms: statement 899, reply 1;")
                .doesNotContain("secret");
    }
}
