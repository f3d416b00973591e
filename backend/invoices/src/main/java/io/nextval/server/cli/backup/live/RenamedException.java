package io.nextval.server.cli.backup.live;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** A sequence was renamed while a cluster was read, so it may have been missed or read twice. */
public final class RenamedException extends IOException {
    private static final long serialVersionUID = 1L;

    private RenamedException() {
        super("a sequence was renamed while the cluster was read");
    }

    /** Throws if the cluster may have renamed a sequence since the mark. */
    public static void check(Connection cluster, TransferMark since)
            throws SQLException, RenamedException {
        if (TransferMark.read(cluster).renamedSince(since)) {
            throw new RenamedException();
        }
    }
}
