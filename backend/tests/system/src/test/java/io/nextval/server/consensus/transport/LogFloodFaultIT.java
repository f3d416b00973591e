package io.nextval.server.consensus.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoopGroup;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.EventLoops;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Ratis logs an error with a stack trace for each request whose entries it rejects. */
@Timeout(120)
@Tag("thorough")
class LogFloodFaultIT {
    private static final int REQUESTS = 200;
    private static final String OPERATORS_CONFIGURATION =
            """
            <configuration>
              <appender name="log" class="ch.qos.logback.core.ConsoleAppender">
                <target>System.err</target>
                <encoder><pattern>%level %msg%n</pattern></encoder>
              </appender>
              <root level="ERROR"><appender-ref ref="log" /></root>
            </configuration>
            """;

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void aRepeatingErrorOfRatisIsLimitedWithAnOperatorsOwnConfiguration() throws IOException {
        Path directory = clusters.newDirectory();
        Path configuration =
                Files.writeString(directory.resolve("log.xml"), OPERATORS_CONFIGURATION);
        // A node passes on only the requests of a peer that it knows.
        NodeProcess node =
                clusters.start(2, "-Dlogback.configurationFile=" + configuration).node("n1");
        NodeAddress address = node.address();
        AppendEntriesRequestProto request = entryAfterAGap(address);

        EventLoopGroup loops = EventLoops.of("peer", 1);
        try (PeerConnection peer =
                new PeerConnection(
                        "n1", PeerAddress.of(address.raft()), ServerTls.OFF, loops.next().next())) {
            for (int i = 0; i < REQUESTS; i++) {
                assertThatThrownBy(
                                () ->
                                        peer.ask(
                                                PeerCall.APPEND_ENTRIES,
                                                request,
                                                AppendEntriesReplyProto.parser(),
                                                30_000))
                        .isInstanceOf(IOException.class);
            }
        } finally {
            var unused = loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
        }

        assertThat(
                        node.errors()
                                .lines()
                                .filter(line -> line.contains("Failed appendEntries"))
                                .count())
                .isBetween(1L, 4L);
    }

    private static AppendEntriesRequestProto entryAfterAGap(NodeAddress node) throws IOException {
        RaftGroupId group;
        try (Stream<Path> files = Files.list(node.data().resolve("raft"))) {
            Path directory = files.filter(Files::isDirectory).findFirst().orElseThrow();
            group = RaftGroupId.valueOf(UUID.fromString(directory.getFileName().toString()));
        }
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder()
                                .setRequestorId(ByteString.copyFromUtf8("n2"))
                                .setReplyId(ByteString.copyFromUtf8("n1"))
                                .setRaftGroupId(
                                        RaftGroupIdProto.newBuilder().setId(group.toByteString())))
                .addEntries(LogEntryProto.newBuilder().setIndex(1_000))
                .build();
    }
}
