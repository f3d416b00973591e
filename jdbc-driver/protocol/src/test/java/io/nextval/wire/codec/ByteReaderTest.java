package io.nextval.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.ByteBuffer;
import java.util.List;

@Timeout(30)
final class ByteReaderTest {
    private static final List<String> NAMES =
            List.of("", "a", "ab", "ac", "é", "Ã©", "\u0001a", "x".repeat(127), "x".repeat(128));

    @Test
    void readsNamesInAnyOrder() {
        for (String first : NAMES) {
            for (String second : NAMES) {
                for (String third : NAMES) {
                    List<String> names = List.of(first, second, third, first, second, second);
                    ByteReader in = reader(names, 0);
                    assertThat(names.stream().map(name -> in.readName(200, "name")).toList())
                            .isEqualTo(names);
                    assertThat(in.remaining()).isZero();
                }
            }
        }
    }

    @Test
    void returnsTheSameStringsForARepeatedSchemaAndName() {
        ByteReader in = reader(List.of("public", "orders", "public", "orders"), 0);
        String schema = in.readName(63, "schema");
        String name = in.readName(63, "name");

        assertThat(in.readName(63, "schema")).isSameAs(schema);
        assertThat(in.readName(63, "name")).isSameAs(name);
    }

    @Test
    void checksTheLimitAndTheEndOfARepeatedName() {
        ByteReader tooLong = reader(List.of("orders", "orders"), 0);
        ByteReader cutShort = reader(List.of("orders", "orders"), 1);
        tooLong.readName(6, "name");
        cutShort.readName(6, "name");

        assertThatThrownBy(() -> tooLong.readName(5, "name"))
                .hasMessageStartingWith("name length 6 is more than the limit of 5");
        assertThatThrownBy(() -> cutShort.readName(6, "name"))
                .hasMessageStartingWith("name is cut short");
    }

    private static ByteReader reader(List<String> texts, int missingBytes) {
        ByteWriter out = new ByteWriter(16, IllegalStateException::new);
        texts.forEach(out::writeText);
        return new ByteReader(
                ByteBuffer.wrap(out.toByteArray(), 0, out.size() - missingBytes),
                IllegalArgumentException::new);
    }
}
