package io.nextval.server.fault;

import static org.awaitility.Awaitility.await;

import io.nextval.server.config.ConfigLoader;
import io.nextval.server.config.Setting;
import io.nextval.server.config.StartupException;
import io.nextval.server.node.Node;
import io.nextval.testkit.Clusters.Refusal;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Runs {@code nextval server} in the test's JVM, for a node that must refuse to start. */
final class StartInJvm {
    private StartInJvm() {}

    /** The exit code and the message of a process with these arguments. */
    static Refusal refusal(List<String> arguments) {
        try (Node node = Node.start(ConfigLoader.load(options(arguments), Map.of()))) {
            String failure =
                    await("the node stops by itself")
                            .atMost(Duration.ofSeconds(60))
                            .until(node::failure, Objects::nonNull);
            return new Refusal(node.exitCode(), failure);
        } catch (StartupException e) {
            return new Refusal(e.exitCode(), String.valueOf(e.getMessage()));
        }
    }

    private static Map<Setting, String> options(List<String> arguments) {
        Map<Setting, String> options = new EnumMap<>(Setting.class);
        for (int i = 1; i < arguments.size(); i += 2) {
            String name = arguments.get(i);
            options.put(
                    Stream.of(Setting.values())
                            .filter(each -> each.option().equals(name))
                            .findFirst()
                            .orElseThrow(),
                    arguments.get(i + 1));
        }
        return options;
    }
}
