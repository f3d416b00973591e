package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The code blocks of docs/operate/install.md and docs/operate/upgrade.md. A comment before each
 * block names it: {@code run NAME} for machines, or {@code kubernetes NAME}. A block without a name
 * fails the test.
 */
public final class OperatingPage {
    public static final Path DOCS = Path.of(System.getProperty("basedir", ".")).resolve("../docs");

    private static final Pattern BLOCK =
            Pattern.compile("(?:<!-- (run|kubernetes) (\\w+) -->\n)?```\\w+\n(?s:(.*?))```");

    private final Map<String, String> blocks = new LinkedHashMap<>();
    private final Set<String> used = new TreeSet<>();

    /** The blocks whose comment begins with this word. */
    public static OperatingPage read(String kind) throws IOException {
        OperatingPage page = new OperatingPage();
        String text =
                Files.readString(DOCS.resolve("operating.md"))
                        + Files.readString(DOCS.resolve("upgrading.md"));
        Matcher block = BLOCK.matcher(text);
        while (block.find()) {
            assertThat(block.group(2)).as("name of\n%s", block.group(3)).isNotNull();
            if (block.group(1).equals(kind)) {
                page.blocks.put(block.group(2), block.group(3));
            }
        }
        return page;
    }

    /** The commands of security.md that make the files of TLS, with more names for the nodes. */
    public static String certificates(String names) throws IOException {
        String security = Files.readString(DOCS.resolve("security.md"));
        int begin = security.indexOf("openssl req");
        return security.substring(begin, security.indexOf("nextval server", begin))
                .replace("IP:127.0.0.1", "IP:127.0.0.1," + names);
    }

    /** A block that is run from here on. */
    public String block(String name) {
        used.add(name);
        return Objects.requireNonNull(blocks.get(name), name);
    }

    public void assertAllWereRun() {
        assertThat(used).containsExactlyInAnyOrderElementsOf(blocks.keySet());
    }
}
