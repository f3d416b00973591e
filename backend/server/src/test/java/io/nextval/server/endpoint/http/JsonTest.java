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
    void quotesTheIntegersThatJavaScriptWouldRound() {
        long safe = (1L << 53) - 1;
        long[] values = {safe, safe + 1, -safe, -safe - 1, Long.MIN_VALUE};
        String all =
                "[9007199254740991,\"9007199254740992\",-9007199254740991,\"-9007199254740992\",\"-9223372036854775808\"]";

        assertThat(Json.DEFAULT.object(json -> json.writeNumberField("a", Long.MAX_VALUE)))
                .isEqualTo("{\"a\":\"9223372036854775807\"}");
        assertThat(
                        Json.DEFAULT.object(
                                json -> {
                                    json.writeFieldName("a");
                                    json.writeArray(values, 0, values.length);
                                }))
                .isEqualTo("{\"a\":" + all + "}");
        assertThat(Json.NUMBERS_AS_STRINGS.object(json -> json.writeNumberField("a", 1L)))
                .isEqualTo("{\"a\":\"1\"}");
    }

    @Test
    void quotesNanBecauseJsonHasNoLiteralForIt() {
        assertThat(Json.DEFAULT.object(json -> json.writeNumberField("a", Double.NaN)))
                .isEqualTo("{\"a\":\"NaN\"}");
    }
}
