package io.nextval.server.cli.importing;

import io.nextval.sql.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;

import java.io.IOException;
import java.sql.SQLException;
import java.util.function.Predicate;

/** The idempotency keys and accounts that an import brings; they can be read again and again. */
interface Records {
    /** Takes them by the qualified names that their sequences have in the target cluster. */
    interface Sink {
        void keys(AddKeys keys) throws SQLException, IOException;

        void accounts(AddAccounts accounts) throws SQLException, IOException;
    }

    /**
     * Gives those of the wanted sequences. A sequence's accounts come in order: after its keys, or
     * before them if it has counters.
     */
    void read(Predicate<QualifiedName> wanted, Sink to) throws SQLException, IOException;
}
