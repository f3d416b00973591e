package io.nextval.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

final class StatementsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1",
                " SELECT 1 ; -- done",
                "/* ; */ SELECT ';', \";\", `;`, $$;$$, $a$ ; $$ ; $a$, E'\\';' -- ;",
                "SELECT 1 /* open ; SELECT 2",
                "SELECT ' ; SELECT 2",
                "/* open",
            })
    void recognizesASingleStatement(String text) {
        assertThat(Statements.of(text).isOne()).isTrue();
    }

    @Test
    void splitsAtSemicolonsWithOffsetsAndParameterCounts() {
        Statements text = Statements.of("; SELECT ?, '?' ;;\n/* ? */ SET a = $x$;$x$; SELECT ?, ?");
        assertThat(text.isOne()).isFalse();
        assertThat(text.parameters()).isEqualTo(3);
        assertThat(text.parts())
                .isEqualTo(
                        List.of(
                                new Statements.Part("SELECT ?, '?'", 2, 1),
                                new Statements.Part("SET a = $x$;$x$", 27, 0),
                                new Statements.Part("SELECT ?, ?", 44, 2)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ";", "-- nothing", "/* a /* b */ */ ; ;"})
    void findsNoStatementInSpacesAndComments(String text) {
        assertThat(Statements.of(text).parts()).isEmpty();
        assertThat(Statements.of(text).isOne()).isFalse();
    }

    @Test
    void keepsAnUnterminatedCommentForTheServerToReject() {
        assertThat(Statements.of("SELECT 1; SELECT 2 /* open").parts().get(1).sql())
                .isEqualTo("SELECT 2 /* open");
    }
}
