package io.nextval.client.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.connection.Dns;
import io.nextval.client.settings.ClientSettings;
import io.nextval.wire.SequenceRef;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

/** All callers of a sequence share one handle, and therefore its blocks. */
@Timeout(60)
class SequenceHandlesTest {
    private final ClientSettings settings =
            new ClientSettings(List.of(), null, "", "", 100, 100, true);
    private final SequenceHandles handles =
            new SequenceHandles(
                    new Cluster(settings, Dns.OF_THE_JVM, ClientLimits.CONNECTING_PATIENCE_NANOS));

    private SequenceHandle handle(int number) {
        return handles.of(
                new SequenceRef("public", "s" + number, number & 4095), Deadline.after(1));
    }

    @Test
    void keepsAReferencedHandleWhenTheLimitIsExceeded() {
        SequenceHandle held = handle(0);
        for (int i = 1; i <= ClientLimits.SEQUENCES_MAX; i++) {
            assertThat(handle(i)).isNotSameAs(held);
        }
        assertThat(handle(0)).isSameAs(held);
    }
}
