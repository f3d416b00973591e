package io.nextval.server.state.access;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.view.Access;
import io.nextval.server.state.view.Grant;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.Arrays;

/** The owner and the grants of an object in a snapshot, see {@link SnapshotFormat}. Stateless. */
public final class GrantsCodec {
    private GrantsCodec() {}

    public static void write(ByteWriter out, Access access) {
        out.writeUnsigned(access.owner());
        out.writeUnsigned(access.grants().size());
        for (Grant grant : access.grants()) {
            out.writeUnsigned(grant.userId());
            out.writeByte(grant.privileges());
        }
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @param all all privileges that exist for this kind of object
     */
    public static Access read(ByteReader in, int all) {
        long owner = in.readUpTo(Privileges.USER_ID_MAX, "owner");
        int count = in.readCount(CommandLimits.GRANTS_MAX, 2, "grant count");
        if (count == 0) {
            return Access.ownedBy(owner);
        }
        Grant[] grants = new Grant[count];
        long before = -1;
        for (int i = 0; i < count; i++) {
            long user = in.readUpTo(Privileges.USER_ID_MAX, "user of a grant");
            int privileges = in.readByte("privileges");
            in.require(user > before, "grants out of order");
            boolean own = user != 0 && user == owner;
            in.require(
                    (privileges & ~all) == 0 && privileges != (own ? all : 0),
                    "invalid or redundant privileges " + privileges);
            grants[i] = new Grant(user, privileges);
            before = user;
        }
        return new Access(owner, Arrays.asList(grants));
    }
}
