package io.nextval.server.endpoint.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class JsonTest {
    private static String field(String text) {
        return Json.DEFAULT.object(json -> json.writeStringField("a", text));
    }

    @Test
    void escapesMarkupQuotesAndControlCharacters() {
        assertThat(field("</b>\"\\\n\u001bü"))
                .isEqualTo("{\"a\":\"\\u003c/b>\\\"\\\\\\n\\u001bü\"}");
    }

    @Test
    void escapesPairedAndUnpairedSurrogates() {
        assertThat(field("\ud83d\ude00 \ud800")).isEqualTo("{\"a\":\"\\ud83d\\ude00 \\ud800\"}");
    }

    @Test
    void writesAllDigitsWithOrWithoutQuotes() {
        Json.Fields max = json -> json.writeNumberField("a", Long.MAX_VALUE);

        assertThat(Json.DEFAULT.object(max)).isEqualTo("{\"a\":9223372036854775807}");
        assertThat(Json.NUMBERS_AS_STRINGS.object(max))
                .isEqualTo("{\"a\":\"9223372036854775807\"}");
    }

    @Test
    void quotesNanBecauseJsonHasNoLiteralForIt() {
        assertThat(Json.DEFAULT.object(json -> json.writeNumberField("a", Double.NaN)))
                .isEqualTo("{\"a\":\"NaN\"}");
    }
}
