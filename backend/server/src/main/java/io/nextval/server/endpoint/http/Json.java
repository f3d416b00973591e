package io.nextval.server.endpoint.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonWriteFeature;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HexFormat;

/** Writes JSON response bodies with Jackson's streaming generator. Thread-safe. */
public final class Json {
    /** Writes numbers as JSON numbers. */
    public static final Json DEFAULT = new Json(false);

    /** Writes numbers as strings, because JavaScript rounds integers above 2^53. */
    public static final Json NUMBERS_AS_STRINGS = new Json(true);

    private final JsonFactory factory;

    /** Writes the fields of one object. */
    @FunctionalInterface
    public interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    private Json(boolean numbersAsStrings) {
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
        try (JsonGenerator json = factory.createGenerator(text)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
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
