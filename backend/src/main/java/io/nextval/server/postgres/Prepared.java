package io.nextval.server.postgres;

import io.nextval.client.PreparedProgram;

import org.jspecify.annotations.Nullable;

/**
 * A statement that a client has given a name, or none. Immutable.
 *
 * @param text null for an empty one
 * @param types of the parameters, by their numbers from 1: as the client gave them, or else found
 */
@SuppressWarnings("ArrayRecordComponent") // nobody compares statements, and nobody changes them
record Prepared(@Nullable SqlText text, int[] types) {
    static final Prepared EMPTY = new Prepared(null, new int[0]);

    /** With the types that the program gives what the client left open. */
    static Prepared of(SqlText text, int[] given, PreparedProgram program) {
        int[] types = new int[Math.max(given.length, text.parameterCount())];
        System.arraycopy(given, 0, types, 0, given.length);
        for (int i = 0; i < text.parameters().size(); i++) {
            int parameter = text.parameters().get(i) - 1;
            if (types[parameter] == 0 && i < program.program().parameterTypes().size()) {
                types[parameter] =
                        ValueType.ofParameter(program.program().parameterTypes().get(i)).oid();
            }
        }
        for (int i = 0; i < types.length; i++) {
            types[i] = types[i] == 0 ? ValueType.TEXT.oid() : types[i];
        }
        return new Prepared(text, types);
    }

    /** What it holds of the connection's room for such. */
    int size() {
        return 256 + (text == null ? 0 : text.sql().length());
    }
}
