package io.nextval.sql.reading;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.DropSequence;
import io.nextval.sql.statement.ForDatabase;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.UseSequence;

/** Reads the rest of a FOR DATABASE statement, after FOR. */
final class DatabaseReader {
    private final Tokens tokens;

    DatabaseReader(Tokens tokens) {
        this.tokens = tokens;
    }

    Statement read() throws SqlException {
        tokens.expect("DATABASE");
        int position = tokens.position();
        String database = tokens.string();
        if (database.isBlank() || database.chars().anyMatch(Character::isISOControl)) {
            throw Errors.error(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "a database label must not be blank or contain control characters",
                    "",
                    position);
        }
        position = tokens.position();
        return switch (tokens.expect("CREATE", "ALTER", "DROP", "USE")) {
            case "CREATE" -> of(database, new DefinitionReader(tokens).create(), position);
            case "ALTER" -> of(database, new DefinitionReader(tokens).alter(), position);
            case "DROP" -> of(database, new DefinitionReader(tokens).drop(), position);
            default -> use(database);
        };
    }

    /** A sequence's owner does not depend on the database. */
    private static Statement of(String database, Statement statement, int position)
            throws SqlException {
        if (statement instanceof AlterSequenceOwner) {
            return statement;
        } else if (statement instanceof RenameSequence) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "a global sequence cannot be renamed or moved to another schema by this application, because other databases may draw from it",
                    "use a direct connection to the cluster, or set nextval.owner=true in the URL of the application that owns the sequence",
                    0);
        }
        boolean one =
                statement instanceof CreateSequence
                        || statement instanceof AlterSequence
                        || (statement instanceof DropSequence drop && drop.names().size() == 1);
        if (!one) {
            throw Errors.notSupported(
                    "FOR DATABASE before anything but CREATE, ALTER and DROP of one sequence",
                    position);
        }
        return new ForDatabase(database, statement);
    }

    private Statement use(String database) throws SqlException {
        tokens.expect("SEQUENCE");
        QualifiedName name = tokens.qualifiedName();
        boolean called = tokens.accept("AFTER");
        Long value = called || tokens.accept("FROM") ? tokens.bigint() : null;
        tokens.expectEnd("AFTER", "FROM");
        return new UseSequence(database, name, value, called);
    }
}
