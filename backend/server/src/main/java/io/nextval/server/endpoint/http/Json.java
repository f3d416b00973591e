package io.nextval.server.endpoint.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.function.UnaryOperator;

/** Writes JSON response bodies with Jackson's streaming generator. Thread-safe. */
public final class Json {
    /** Writes an integer as a string only if JavaScript would round it. */
    public static final Json DEFAULT = new Json(false, QuotingLargeIntegers::new);

    /** Writes all numbers as JSON numbers. */
    public static final Json NUMBERS_AS_NUMBERS = new Json(false, UnaryOperator.identity());

    /** Writes all numbers as strings. */
    public static final Json NUMBERS_AS_STRINGS = new Json(true, UnaryOperator.identity());

    private static final long SAFE_INTEGER_MAX = (1L << 53) - 1;

    private final UnaryOperator<JsonGenerator> decorator;
    private final JsonFactory factory;

    /** Writes the fields of one object. */
    @FunctionalInterface
    public interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    private Json(boolean numbersAsStrings, UnaryOperator<JsonGenerator> decorator) {
        this.decorator = decorator;
        factory =
                new JsonFactoryBuilder()
                        .characterEscapes(new Escapes())
                        .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                        .configure(JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS, numbersAsStrings)
                        .build();
    }

    /** Returns a JSON object with the given fields, on one line. */
    public String object(Fields fields) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = decorator.apply(factory.createGenerator(text))) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Whether JavaScript, which has only doubles, tells this integer from every other. */
    public static boolean isSafeInteger(long value) {
        return -SAFE_INTEGER_MAX <= value && value <= SAFE_INTEGER_MAX;
    }

    private static final class QuotingLargeIntegers extends JsonGeneratorDelegate {
        QuotingLargeIntegers(JsonGenerator json) {
            super(json, false);
        }

        @Override
        public void writeNumber(long value) throws IOException {
            if (isSafeInteger(value)) {
                super.writeNumber(value);
            } else {
                writeString(Long.toString(value));
            }
        }

        @Override
        public void writeArray(long[] values, int offset, int length) throws IOException {
            writeStartArray();
            for (int i = offset; i < offset + length; i++) {
                writeNumber(values[i]);
            }
            writeEndArray();
        }
    }

    /**
     * Also escapes {@code <}, so that a user's text never looks like HTML, and surrogates, because
     * UTF-8 cannot encode an unpaired one.
     */
    private static final class Escapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        private final int[] ascii = standardAsciiEscapesForJSON();

        Escapes() {
            ascii['<'] = ESCAPE_STANDARD;
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            return Character.isSurrogate((char) c)
                    ? new SerializedString("\\u" + HexFormat.of().toHexDigits((char) c))
                    : null;
        }
    }
}
