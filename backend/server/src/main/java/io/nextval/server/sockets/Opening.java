package io.nextval.server.sockets;

import io.netty.buffer.ByteBuf;

import java.nio.charset.StandardCharsets;

/** What the first bytes of a connection show about its protocol. */
enum Opening {
    /** The header of the PROXY protocol in its text form, which is one line. */
    PROXY_1("PROXY "),

    /** The header of the PROXY protocol in its binary form, up to the length of its rest. */
    PROXY_2("\r\n\r\n\0\r\nQUIT\n????"),

    /** PostgreSQL's SSLRequest or GSSENCRequest. */
    POSTGRES_ENCRYPTION("\0\0\0\b\4\322\26?"),

    /** PostgreSQL's StartupMessage. No frame of Nextval's protocol has the type 0. */
    POSTGRES_STARTUP("\0\0??\0\3\0"),

    /** More bytes are needed. */
    UNDECIDED(""),

    OTHER("");

    private static final int POSTGRES_BYTES_MIN = 8;

    /** The longest StartupMessage that is recognized; no port may wait for a longer one. */
    private static final int POSTGRES_BYTES_MAX = 1_024;

    /** One character for each byte; a question mark matches any byte. */
    private final String pattern;

    Opening(String pattern) {
        this.pattern = pattern;
    }

    /** Classifies the readable bytes, without consuming them. */
    static Opening of(ByteBuf in) {
        int length = Math.min(in.readableBytes(), PROXY_2.length());
        String start = in.toString(in.readerIndex(), length, StandardCharsets.ISO_8859_1);
        if (length >= Integer.BYTES && start.charAt(0) == 0) {
            int declared = in.getInt(in.readerIndex());
            if (declared < POSTGRES_BYTES_MIN || declared > POSTGRES_BYTES_MAX) {
                return OTHER;
            }
        }
        Opening found = OTHER;
        for (Opening opening : values()) {
            if (opening.length() > 0 && opening.agreesWith(start)) {
                if (length >= opening.length()) {
                    return opening;
                }
                found = UNDECIDED;
            }
        }
        return found;
    }

    /** The number of bytes that identify this opening. */
    int length() {
        return pattern.length();
    }

    private boolean agreesWith(String start) {
        for (int i = 0; i < Math.min(start.length(), length()); i++) {
            if (pattern.charAt(i) != '?' && pattern.charAt(i) != start.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
