package io.nextval.benchmarks.comparison;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.nextval.testkit.FreePorts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One Valkey server that calls fsync before each response, and the client that callers share. */
final class Valkey implements AutoCloseable {
    private final RedisClient client;
    private final RedisCommands<String, String> commands;

    Valkey(Servers servers) throws IOException {
        int port = FreePorts.next();
        Path data = Servers.directory("valkey-" + port);
        Path settings =
                Files.write(
                        data.resolve("valkey.conf"),
                        List.of(
                                "bind 127.0.0.1",
                                "port " + port,
                                "dir \"" + data + "\"",
                                "save \"\"",
                                "appendonly yes",
                                "appendfsync always"));
        servers.start("valkey", List.of("valkey-server", settings.toString()));
        client = RedisClient.create("redis://127.0.0.1:" + port);
        commands = Servers.await("Valkey's start", () -> client.connect().sync());
    }

    /** A number is the result of INCR. Call it once, because the counters must begin at 1. */
    Target counters() {
        Caller caller = counter -> commands.incr("c" + counter);
        return new Target("Valkey", true, () -> caller);
    }

    String describe() {
        return commands.info("server").replaceAll("(?s).*valkey_version:(\\S+).*", "Valkey $1");
    }

    @Override
    public void close() {
        client.close();
    }
}
