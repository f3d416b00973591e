package io.nextval.server.cli.importing;

import io.nextval.server.cli.console.StatementReader;
import io.nextval.server.text.TextFile;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Predicate;

/** The keys and accounts in a dump of Nextval. */
record DumpRecords(Path dump, @Nullable Charset encoding) implements Records {
    @Override
    public void read(Predicate<QualifiedName> wanted, Sink to) throws SQLException, IOException {
        try (BufferedReader text = TextFile.open(dump, encoding)) {
            StatementReader statements = new StatementReader(text);
            for (String sql = statements.next(); sql != null; sql = statements.next()) {
                // Spares the parser most other statements.
                Statement statement =
                        sql.contains(" ADD ") ? DumpLoader.parse(sql, statements) : null;
                if (statement instanceof AddKeys keys && wanted.test(keys.name())) {
                    to.keys(keys);
                } else if (statement instanceof AddAccounts accounts
                        && wanted.test(accounts.name())) {
                    to.accounts(accounts);
                }
            }
        }
    }
}
