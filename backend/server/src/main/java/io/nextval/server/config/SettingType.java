package io.nextval.server.config;

import io.nextval.sql.error.SqlLimits;

import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** What the value of a {@link Setting} looks like, and how to read it. */
public enum SettingType {
    NODE_ID("ID", NodeIds.ALLOWED) {
        @Override
        Object parse(String text) {
            return NodeIds.check(text);
        }
    },
    PATH("PATH", "a file system path") {
        @Override
        Object parse(String text) {
            if (text.isEmpty()) {
                throw new IllegalArgumentException("the path is empty");
            }
            try {
                return Path.of(text);
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException(e.getReason(), e);
            }
        }
    },
    ADDRESS("HOST:PORT", "HOST:PORT, port 0 to 65535, an IPv6 address in [ ]") {
        @Override
        Object parse(String text) {
            return HostPort.parse(text);
        }
    },
    ADVERTISED(
            "HOST[:PORT]",
            "HOST or HOST:PORT, port 1 to 65535, an IPv6 address before a port in [ ]") {
        @Override
        Object parse(String text) {
            return Advertised.parse(text);
        }
    },
    PEERS(
            "ID=HOST:PORT,…",
            "ID=HOST:PORT,… with 1 to "
                    + Peers.PEERS_MAX
                    + " different ids and addresses, port 1 to 65535") {
        @Override
        Object parse(String text) {
            return Peers.parse(text);
        }
    },
    ADDRESSES(
            "HOST:PORT,…",
            "HOST:PORT,… with 1 to " + Peers.PEERS_MAX + " addresses, port 1 to 65535") {
        @Override
        Object parse(String text) {
            return Peers.addresses(text);
        }
    },
    HOSTS("HOST,…", "HOST,… without ports, or *") {
        @Override
        Object parse(String text) {
            List<String> hosts = text.isEmpty() ? List.of() : List.of(text.split(" *, *", -1));
            if (!hosts.stream().allMatch(host -> host.matches("\\*|[A-Za-z0-9._-]+"))) {
                throw new IllegalArgumentException("an entry is not a host name");
            }
            return hosts;
        }
    },
    ZONE("NAME", NodeIds.ALLOWED) {
        @Override
        Object parse(String text) {
            return text.isEmpty() ? text : NodeIds.check(text);
        }
    },
    AUTH("METHOD", "trust, scram or cert") {
        @Override
        Object parse(String text) {
            return choice(Auth.class, text);
        }
    },
    TLS("MODE", "off, optional or require") {
        @Override
        Object parse(String text) {
            return choice(TlsConfig.Mode.class, text);
        }
    },
    BOOLEAN("BOOLEAN", "true or false") {
        @Override
        Object parse(String text) {
            if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
                throw new IllegalArgumentException("the value is not a boolean");
            }
            return text.equalsIgnoreCase("true");
        }
    },
    USER(
            "NAME",
            "1 to "
                    + SqlLimits.IDENTIFIER_BYTES_MAX
                    + " bytes of UTF-8 without control characters; not public, none or pg_…") {
        @Override
        Object parse(String text) {
            int bytes = text.getBytes(StandardCharsets.UTF_8).length;
            if (bytes == 0 || bytes > SqlLimits.IDENTIFIER_BYTES_MAX) {
                throw new IllegalArgumentException("the name is empty or too long");
            }
            if (text.equals("public") || text.equals("none") || text.startsWith("pg_")) {
                throw new IllegalArgumentException("the name is reserved");
            }
            if (text.chars().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException("the name contains a control character");
            }
            return text;
        }
    },
    VALIDITY("MILLIS", "1000 to 60000") {
        @Override
        Object parse(String text) {
            return millis(text, 1_000, 60_000);
        }
    },
    MILLIS("MILLIS", "0 to 600000") {
        @Override
        Object parse(String text) {
            return millis(text, 0, 600_000);
        }
    };

    private final String placeholder;
    private final String allowed;

    SettingType(String placeholder, String allowed) {
        this.placeholder = placeholder;
        this.allowed = allowed;
    }

    /** How the value is written in a synopsis. */
    public String placeholder() {
        return placeholder;
    }

    /** The legal values, in words. */
    public String allowed() {
        return allowed;
    }

    /**
     * Reads a value.
     *
     * @throws IllegalArgumentException with a message for the operator
     */
    abstract Object parse(String text);

    private static long millis(String text, long least, long most) {
        if (!text.matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException("the value is not a valid number of milliseconds");
        }
        long millis = Long.parseLong(text);
        if (millis < least || millis > most) {
            throw new IllegalArgumentException("the value is out of range");
        }
        return millis;
    }

    private static <E extends Enum<E>> E choice(Class<E> type, String text) {
        for (E constant : type.getEnumConstants()) {
            if (constant.name().equalsIgnoreCase(text)) {
                return constant;
            }
        }
        throw new IllegalArgumentException("the value is not recognized");
    }
}
