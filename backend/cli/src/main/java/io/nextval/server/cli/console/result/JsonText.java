package io.nextval.server.cli.console.result;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.core.util.Separators.Spacing;

import io.nextval.server.endpoint.http.Json;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Formats values as JSON on one line, with a space after each colon and comma. Thread-safe. */
public final class JsonText {
    private static final JsonFactory FACTORY =
            new JsonFactoryBuilder().disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE).build();
    private static final DefaultPrettyPrinter ONE_LINE =
            new DefaultPrettyPrinter(
                            Separators.createDefaultInstance()
                                    .withObjectFieldValueSpacing(Spacing.AFTER)
                                    .withObjectEntrySpacing(Spacing.AFTER)
                                    .withArrayValueSpacing(Spacing.AFTER)
                                    .withObjectEmptySeparator("")
                                    .withArrayEmptySeparator(""))
                    .withObjectIndenter(DefaultPrettyPrinter.NopIndenter.instance)
                    .withArrayIndenter(DefaultPrettyPrinter.NopIndenter.instance);

    private JsonText() {}

    /** Formats the digits of a number, in quotes if JavaScript would read another number. */
    public static String number(String text) {
        BigDecimal exact = new BigDecimal(text);
        double read = exact.doubleValue();
        boolean safe =
                Json.isSafeInteger((long) read) && BigDecimal.valueOf(read).compareTo(exact) == 0;
        return safe ? text : of(text);
    }

    /**
     * Formats a map, list, number, boolean or null. Any other value becomes a string, as does an
     * integer that JavaScript would round.
     */
    public static String of(@Nullable Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            write(json.setPrettyPrinter(ONE_LINE.createInstance()), value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void write(JsonGenerator json, @Nullable Object value) throws IOException {
        if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> field : map.entrySet()) {
                json.writeFieldName(String.valueOf(field.getKey()));
                write(json, field.getValue());
            }
            json.writeEndObject();
        } else if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object item : list) {
                write(json, item);
            }
            json.writeEndArray();
        } else if (value instanceof Long number && !Json.isSafeInteger(number)) {
            json.writeString(number.toString());
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            json.writeObject(value);
        } else {
            json.writeString(value.toString());
        }
    }
}
