package io.nextval.numbering.sql.columns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

final class KeyTypeTest {
    @Test
    void readsEachSpellingThatALookupFinds() throws SQLException {
        UUID key = UUID.fromString("f1234567-89ab-cdef-8edc-ba9876543210");
        for (Object spelling : KeyType.TEXT.spellings(key)) {
            assertThat(KeyType.parse((String) spelling)).isEqualTo(key);
        }
    }

    @Test
    void refusesEveryOtherSpelling() {
        for (String text :
                List.of(
                        "F1234567-89ab-cdef-8edc-ba9876543210",
                        "f123456-789ab-cdef-8edc-ba9876543210",
                        "f1234567-89abcdef8edcba9876543210",
                        "f1234567089ab0cdef08edc0ba9876543210",
                        "g123456789abcdef8edcba9876543210",
                        "f123456789abcdef8edcba987654321")) {
            assertThatThrownBy(() -> KeyType.parse(text))
                    .as(text)
                    .hasMessageContaining("not a UUID");
        }
    }
}
