package io.nextval.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringBootVersion;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The code in {@code docs/develop/spring.md} is the code that the tests run. */
@Timeout(30)
@Tag("every-version")
final class DocumentTest {
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Path DOCUMENT = Path.of("../../../../docs/develop/spring.md");
    private static final Path HIBERNATE = Path.of("../../../../docs/develop/hibernate.md");
    private static final Path SHARED =
            Path.of("../boot-3.5/src/test/java/io/nextval/springboot/SequencesConfiguration.java");
    private static final Path VERSION =
            Path.of("src/version/java/io/nextval/springboot/OfThisVersion.java");
    private static final Path RESOURCES =
            Path.of("../../../../examples/spring-boot/src/main/resources");
    private static final String INIT_MODE = "spring.sql.init.mode=always";
    private static final Path EXAMPLE =
            Path.of(
                    "../../../../examples/spring-boot/src/main/java/io/nextval/examples/springboot/OrderNumbers.java");

    @Test
    void namesTheVersionsThatAreTested() throws IOException {
        assertThat(Files.readString(DOCUMENT)).contains(SpringBootVersion.getVersion());
        assertThat(Files.readString(HIBERNATE))
                .contains(org.hibernate.Version.getVersionString().replace(".Final", ""));
    }

    @Test
    void showsCodeThatIsTested() throws IOException {
        String tested = lines(EXAMPLE) + lines(VERSION) + lines(SHARED);
        List<String> blocks =
                JAVA.matcher(Files.readString(DOCUMENT))
                        .results()
                        .map(DocumentTest::block)
                        .toList();
        assertThat(blocks).hasSize(3).allSatisfy(block -> assertThat(tested).contains(block));
    }

    /**
     * Without the script the first draw fails; the annotations of Hibernate are compiled against.
     */
    @Test
    void showsAStartThatMakesTheSequenceAndADriverThatEntitiesCompileWith() throws IOException {
        String start = section("## In one minute");
        assertThat(start)
                .contains("```sql\n" + Files.readString(RESOURCES.resolve("schema.sql")) + "```")
                .doesNotContain("<scope>");
        assertThat(Files.readString(RESOURCES.resolve("application.properties")))
                .contains(INIT_MODE);
        assertThat(start).contains(INIT_MODE);
    }

    private static String section(String title) throws IOException {
        String page = Files.readString(DOCUMENT);
        int begin = page.indexOf(title);
        return page.substring(begin, page.indexOf("\n## ", begin));
    }

    @Test
    void showsHowHibernateGetsTheSecondDataSource() throws IOException {
        String tested = lines(VERSION);
        List<String> blocks =
                JAVA.matcher(Files.readString(HIBERNATE))
                        .results()
                        .map(DocumentTest::block)
                        .filter(block -> block.contains("HibernatePropertiesCustomizer"))
                        .toList();
        assertThat(blocks).hasSize(1).allSatisfy(block -> assertThat(tested).contains(block));
    }

    private static String block(MatchResult result) {
        return stripped(result.group(1));
    }

    private static String lines(Path file) throws IOException {
        return stripped(Files.readString(file));
    }

    private static String stripped(String text) {
        StringBuilder lines = new StringBuilder();
        text.lines().map(String::strip).forEach(line -> lines.append(line).append('\n'));
        return lines.toString();
    }
}
