package io.nextval.numbering.ledger;

import java.sql.Connection;
import java.sql.SQLException;

/** Opens a connection to the cluster, which the caller closes. */
@FunctionalInterface
public interface Connector {
    Connection open() throws SQLException;
}
