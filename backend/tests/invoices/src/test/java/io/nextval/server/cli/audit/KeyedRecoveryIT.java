package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.FreePorts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** {@code nextval recover} for a table with keys that was taken over. */
@Timeout(180)
@Tag("nightly")
final class KeyedRecoveryIT extends InvoiceDrill {
    private final Map<String, HostPort> peers = Map.of("n1", free(), "n2", free());
    private final HostPort client = free();

    @TempDir private Path nodes = Path.of("");

    private static HostPort free() {
        return new HostPort("127.0.0.1", FreePorts.next());
    }

    private Node start(String id, Map<String, HostPort> voters) {
        HostPort raft = Objects.requireNonNull(peers.get(id));
        return Node.start(
                new NodeConfig(
                        id,
                        nodes.resolve(id),
                        id.equals("n1") ? client : free(),
                        null,
                        raft,
                        free(),
                        voters));
    }

    @Test
    void aDocumentThatTheSurvivorLacksIsAnnouncedUnderItsKey() throws Exception {
        drill = new DocumentDrill(nodes, () -> "jdbc:nextval://" + client + "/public");
        String file = describe("invoice", KEYED);
        insertOld(1, "INV-2026-1");
        insertOld(2, "INV-2026-1");
        CompletableFuture<Node> other = CompletableFuture.supplyAsync(() -> start("n2", peers));
        try (Node first = start("n1", peers);
                Node second = other.get()) {
            assertThat(first.awaitReady(Duration.ofSeconds(90))).isTrue();
            assertThat(second.awaitReady(Duration.ofSeconds(90))).isTrue();
            drill.sql(YEARLY);
            drill.sql(
                    "SELECT advance('inv', 1, '%s', on_date => '%s')"
                            .formatted(Takeover.REASON, DAY));
            insert(3);
            drill.number();
        }
        insert(4, 5);
        db("UPDATE invoice SET code = 'INV-2026-3' WHERE id = 4");

        ImportRun recovery =
                ImportRun.command("recover", "--data=" + nodes.resolve("n1"), "--yes", file);

        assertThat(recovery.exitCode()).as(recovery.out() + recovery.err()).isZero();
        try (Node recovered = start("n1", Map.of())) {
            assertThat(recovered.awaitReady(Duration.ofSeconds(90))).isTrue();
            assertThat(drill.accounts())
                    .containsExactly("1|skipped|", "2|settled|" + key(3), "3|open|" + key(4));
            assertAnnounced("INV-2026-3", "INV-2026-4");
            drill.audit(0);
        }
    }
}
