package io.nextval.server.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The code blocks of the manual's pages on operating a cluster. A comment before a block names it:
 * {@code run NAME} for machines, or {@code kubernetes NAME}.
 */
public final class OperatingPage {
    public static final Path DOCS = SourceTree.DOCS;

    private static final Pattern BLOCK =
            Pattern.compile("(?:<!-- (run|kubernetes) (\\w+) -->\n)?```\\w+\n(?s:(.*?))```");

    /** A block without a name on one of these pages fails the test. */
    private static final List<String> FULLY_RUN =
            List.of(
                    "operate/install.md",
                    "operate/containers.md",
                    "operate/monitor.md",
                    "operate/nodes.md",
                    "operate/upgrade.md",
                    "incidents/disk.md",
                    "incidents/consistency.md",
                    "incidents/damaged-sequence.md",
                    "incidents/node-does-not-start.md");

    /** These pages also have examples without a name, which are not run. */
    private static final List<String> PARTLY_RUN =
            List.of("operate/backup.md", "incidents/restore.md");

    private final Map<String, String> blocks = new LinkedHashMap<>();
    private final Set<String> used = new TreeSet<>();

    /** The blocks whose comment begins with this word. */
    public static OperatingPage read(String kind) throws IOException {
        OperatingPage page = new OperatingPage();
        for (String file : Stream.concat(FULLY_RUN.stream(), PARTLY_RUN.stream()).toList()) {
            Matcher block = BLOCK.matcher(Files.readString(DOCS.resolve(file)));
            while (block.find()) {
                String name = block.group(2);
                if (FULLY_RUN.contains(file)) {
                    assertThat(name).as("name in %s of\n%s", file, block.group(3)).isNotNull();
                }
                if (kind.equals(block.group(1))) {
                    assertThat(page.blocks).doesNotContainKey(name);
                    page.blocks.put(name, block.group(3));
                }
            }
        }
        return page;
    }

    /**
     * The commands of docs/operate/install.md that create the certificates, with more names for the
     * nodes.
     */
    public static String certificates(String names) throws IOException {
        String text = Files.readString(DOCS.resolve("operate/install.md"));
        int begin = text.indexOf("openssl req");
        return text.substring(begin, text.indexOf("(umask", begin))
                .replace("DNS:db1,DNS:db2,DNS:db3", "DNS:localhost,IP:127.0.0.1," + names);
    }

    /** Returns a block, and records that it was run. */
    public String block(String name) {
        used.add(name);
        return Objects.requireNonNull(blocks.get(name), name);
    }

    public void assertAllWereRun() {
        assertThat(used).containsExactlyInAnyOrderElementsOf(blocks.keySet());
    }
}
