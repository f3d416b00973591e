package io.nextval.server.state.access;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.UserInfo;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.HashSet;
import java.util.Set;

/** The users of a snapshot, see {@link SnapshotFormat}. Stateless. */
public final class UsersCodec {
    private UsersCodec() {}

    public static void write(ByteWriter out, int version, Users users) {
        out.writeUnsigned(users.lastId());
        out.writeUnsigned(users.list().size());
        for (UserInfo user : users.list()) {
            out.writeText(user.name());
            out.writeUnsigned(user.id());
            out.writeBoolean(user.superuser());
            String verifier = user.verifier();
            out.writeBoolean(verifier != null);
            if (verifier != null) {
                out.writeText(verifier);
            }
            if (version >= SnapshotFormat.WITH_BUDGET) {
                out.writeBoolean(user.monitor());
            }
        }
    }

    public static void read(ByteReader in, int version, Users users) {
        users.setLastId(in.readUpTo(Privileges.USER_ID_MAX, "last user id"));
        int count = in.readCount(StateLimits.USERS_MAX, 4, "user count");
        Set<Long> ids = new HashSet<>();
        String before = null;
        for (int i = 0; i < count; i++) {
            String name = in.readText(CommandLimits.NAME_BYTES_MAX, "user name");
            long id = in.readUpTo(users.lastId(), "user id");
            boolean superuser = in.readBoolean("superuser");
            String verifier =
                    in.readBoolean("has a verifier")
                            ? in.readText(CommandLimits.VERIFIER_BYTES_MAX, "verifier")
                            : null;
            in.require(
                    before == null || before.compareTo(name) < 0,
                    "user \"" + name + "\" is out of order");
            in.require(
                    id != 0 && ids.add(id) && !Users.reserved(name),
                    "user \"" + name + "\" has a reserved name or an invalid id");
            boolean monitor = version >= SnapshotFormat.WITH_BUDGET && in.readBoolean("monitor");
            users.put(new UserInfo(id, name, superuser, verifier, monitor));
            before = name;
        }
        users.publish();
    }
}
