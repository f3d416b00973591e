package io.nextval.server.command;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/** Writes and reads the fields that several commands have. Stateless. */
final class CommandFields {
    private static final int GRANT = 0;
    private static final int REVOKE = 1;

    private CommandFields() {}

    static void writeTicket(ByteWriter out, Ticket ticket) {
        out.writeSigned(ticket.registration());
        out.writeSigned(ticket.call());
        out.writeSigned(ticket.answeredBelow());
    }

    static Ticket readTicket(ByteReader in) {
        return new Ticket(
                in.readSigned("registration"),
                in.readSigned("call"),
                in.readSigned("answered below"));
    }

    static void writeName(ByteWriter out, String schema, String name) {
        out.writeText(schema);
        out.writeText(name);
    }

    static String readSchema(ByteReader in) {
        return in.readName(CommandLimits.NAME_BYTES_MAX, "schema name");
    }

    static String readSequence(ByteReader in) {
        return in.readName(CommandLimits.NAME_BYTES_MAX, "sequence name");
    }

    static String readDatabase(ByteReader in) {
        return in.readText(CommandLimits.NAME_BYTES_MAX, "database");
    }

    static String readNodeId(ByteReader in) {
        return in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "node id");
    }

    static long readTask(ByteReader in) {
        return in.readSigned("task id");
    }

    static int readInt(ByteReader in, String what) {
        long value = in.readSigned(what);
        if (value != (int) value) {
            throw in.fail(what + " " + value + " does not fit into 32 bits,");
        }
        return (int) value;
    }

    static void writeOptional(ByteWriter out, @Nullable String text) {
        out.writeBoolean(text != null);
        if (text != null) {
            out.writeText(text);
        }
    }

    static @Nullable String readOptional(ByteReader in, int bytesMax, String what) {
        return in.readBoolean("has a " + what) ? in.readText(bytesMax, what) : null;
    }

    static long readUser(ByteReader in) {
        long user = in.readUpTo(Privileges.USER_ID_MAX, "user id");
        in.require(user >= 1, "user id 0 is nobody's,");
        return user;
    }

    static String readUserName(ByteReader in) {
        return in.readText(CommandLimits.NAME_BYTES_MAX, "user name");
    }

    static List<String> readUserNames(ByteReader in) {
        String[] names = new String[in.readCount(CommandLimits.TASK_NAMES_MAX, 1, "user count")];
        for (int i = 0; i < names.length; i++) {
            names[i] = readUserName(in);
        }
        return Arrays.asList(names);
    }

    static void writeGrant(ByteWriter out, GrantChange change) {
        writeGrant(out, change.revoke(), change.privileges(), change.userIds());
    }

    static void writeGrant(ByteWriter out, boolean revoke, int privileges, List<Long> userIds) {
        out.writeByte(revoke ? REVOKE : GRANT);
        out.writeByte(privileges);
        out.writeUnsigned(userIds.size());
        userIds.forEach(out::writeUnsigned);
    }

    static GrantChange readGrant(ByteReader in, int all) {
        return new GrantChange(readRevoke(in), readPrivileges(in, all), readUsers(in));
    }

    static boolean readRevoke(ByteReader in) {
        return in.readByteUpTo(REVOKE, "grant or revoke") == REVOKE;
    }

    static int readPrivileges(ByteReader in, int all) {
        int privileges = in.readByteUpTo(all, "privileges");
        in.require(privileges != 0 && (privileges & ~all) == 0, "unknown privileges,");
        return privileges;
    }

    static List<Long> readUsers(ByteReader in) {
        int count = in.readCount(CommandLimits.GRANTS_MAX, 1, "user count");
        in.require(count >= 1, "a grant to nobody,");
        Long[] users = new Long[count];
        for (int i = 0; i < count; i++) {
            users[i] = in.readUpTo(Privileges.USER_ID_MAX, "user id");
        }
        return Arrays.asList(users);
    }
}
