package io.nextval.sql.reading;

import io.nextval.rules.SqlQuotes;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlLimits;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.reading.term.Numbers;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AddOptimizer;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.AlterSequenceQuota;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.DropSchema;
import io.nextval.sql.statement.DropSequence;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Session;
import io.nextval.sql.statement.SessionAction;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.statement.UserReference;
import io.nextval.sql.text.Token;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Reads CREATE, ALTER, DROP and COMMENT, after their first word. */
final class DefinitionReader {
    /** Object types that other databases have and Nextval lacks. */
    private static final Set<String> OTHER_OBJECTS =
            Set.of(
                    "aggregate",
                    "collation",
                    "database",
                    "domain",
                    "extension",
                    "function",
                    "global",
                    "index",
                    "materialized",
                    "operator",
                    "policy",
                    "procedure",
                    "rule",
                    "server",
                    "session",
                    "synonym",
                    "system",
                    "table",
                    "tablespace",
                    "trigger",
                    "type",
                    "view");

    private static final String KINDS = "the supported objects are sequences, schemas and users";
    private static final String COMMENT_OBJECT = "COMMENT ON ";

    private final Tokens tokens;

    DefinitionReader(Tokens tokens) {
        this.tokens = tokens;
    }

    Statement create() throws SqlException {
        int position = tokens.position();
        if (tokens.accept("OR", "REPLACE")) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "OR REPLACE is not supported",
                    "write CREATE SEQUENCE IF NOT EXISTS, or DROP SEQUENCE before it",
                    position);
        }
        for (String word : List.of("TEMPORARY", "TEMP", "UNLOGGED", "LOGGED")) {
            if (tokens.isNext(word, "SEQUENCE")) {
                throw Errors.notSupported("a sequence that is " + word, position);
            }
        }
        if (isUser()) {
            return new UserReader(tokens).create();
        }
        if (object("CREATE ").equals("SCHEMA")) {
            boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
            String name = tokens.name();
            refuse("AUTHORIZATION", "CREATE SCHEMA with AUTHORIZATION");
            tokens.expectEnd();
            return new CreateSchema(name, ifNotExists);
        }
        boolean ifNotExists = tokens.accept("IF", "NOT", "EXISTS");
        QualifiedName name = tokens.qualifiedName();
        return new CreateSequence(name, ifNotExists, new OptionsReader(tokens, false).read());
    }

    Statement alter() throws SqlException {
        if (isUser()) {
            return new UserReader(tokens).alter();
        }
        if (tokens.accept("SESSION", "SET")) {
            return new SetReader(tokens).ofOracle();
        }
        if (tokens.accept("CLUSTER")) {
            return new ClusterReader(tokens).alter();
        }
        int position = tokens.position();
        if (tokens.isNext("TABLE")) {
            return alterTable(position);
        }
        if (object("ALTER ").equals("SCHEMA")) {
            return ownerOfSchema(position);
        }
        boolean ifExists = tokens.accept("IF", "EXISTS");
        QualifiedName name = tokens.qualifiedName();
        position = tokens.position();
        Statement rename = rename(name, ifExists);
        if (rename != null) {
            return rename;
        }
        if (tokens.accept("OWNER")) {
            return owner(name, ifExists);
        }

        refuse("SET", "ALTER SEQUENCE … SET");
        if (tokens.accept("ADD", "KEYS")) {
            String packed = tokens.string();
            tokens.expectEnd();
            return new AddKeys(name, packed);
        }
        if (tokens.accept("ADD", "ACCOUNTS")) {
            String packed = tokens.string();
            tokens.expectEnd();
            return new AddAccounts(name, packed);
        }
        if (tokens.accept("ADD", "OPTIMIZER")) {
            if (ifExists) {
                throw Errors.notSupported("IF EXISTS with ADD OPTIMIZER", position);
            }
            String optimizer = tokens.string();
            String replaced = tokens.accept("INSTEAD", "OF") ? tokens.string() : "";
            tokens.expectEnd();
            return new AddOptimizer(name, optimizer, replaced);
        }
        Statement counters = new CountersReader(tokens).read(name, ifExists);
        if (counters != null) {
            return counters;
        }
        if (tokens.accept("QUOTA")) {
            if (ifExists) {
                throw Errors.notSupported("IF EXISTS with QUOTA", position);
            }
            return quota(name);
        }
        OptionsReader options = new OptionsReader(tokens, true);
        SequenceOptions said = options.read();
        return new AlterSequence(name, ifExists, said, options.restart());
    }

    /** Reads RENAME TO or SET SCHEMA; null if neither is next. */
    private @Nullable Statement rename(QualifiedName name, boolean ifExists) throws SqlException {
        boolean setsSchema = tokens.accept("SET", "SCHEMA");
        if (!setsSchema) {
            if (!tokens.accept("RENAME")) {
                return null;
            }
            tokens.expect("TO");
        }
        String to = tokens.name();
        Token next = tokens.peek();
        if (!setsSchema && next != null && next.isSymbol('.')) {
            throw Errors.syntaxAt(
                    next.text(),
                    "write the new name without a schema; SET SCHEMA changes the schema",
                    next.position());
        }
        tokens.expectEnd();
        return new RenameSequence(name, ifExists, setsSchema, to);
    }

    private Statement quota(QualifiedName name) throws SqlException {
        Map<String, Long> limits = new HashMap<>();
        do {
            int position = tokens.position();
            String what = tokens.expect("KEYS", "ACCOUNTS");
            if (limits.put(what, limit(tokens)) != null) {
                throw Errors.error(
                        SqlState.SYNTAX_ERROR, "conflicting or redundant options", "", position);
            }
        } while (tokens.acceptSymbol(',') || !tokens.atEnd());
        return new AlterSequenceQuota(name, limits.get("KEYS"), limits.get("ACCOUNTS"));
    }

    /** Reads the limit of a quota. */
    static long limit(Tokens tokens) throws SqlException {
        if (tokens.accept("DEFAULT")) {
            return AlterSequenceQuota.DEFAULT;
        } else if (tokens.accept("UNLIMITED")) {
            return AlterSequenceQuota.UNLIMITED;
        }
        int position = tokens.position();
        String number = tokens.number();
        if (number == null) {
            throw tokens.unexpected(
                    "expected a count, DEFAULT or UNLIMITED", "DEFAULT", "UNLIMITED");
        } else if (number.startsWith("-")) {
            throw Errors.error(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "a quota cannot be negative",
                    "write a count, DEFAULT or UNLIMITED",
                    position);
        }
        return Numbers.bigint(number, position);
    }

    /** The forms of ALTER TABLE that PostgreSQL also accepts for a sequence. */
    private Statement alterTable(int position) throws SqlException {
        tokens.accept("TABLE");
        boolean ifExists = tokens.accept("IF", "EXISTS");
        tokens.accept("ONLY");
        QualifiedName name = tokens.qualifiedName();
        Statement rename =
                tokens.isNext("RENAME", "TO") || tokens.isNext("SET")
                        ? rename(name, ifExists)
                        : null;
        if (rename != null) {
            return rename;
        }
        if (!tokens.accept("OWNER")) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "ALTER TABLE is not supported",
                    KINDS,
                    position);
        }
        return owner(name, ifExists);
    }

    /** Takes OWNER TO without effect, as dumps write it: a schema is owned by its creator. */
    private Statement ownerOfSchema(int position) throws SqlException {
        String schema = Identifier.quoteIfNeeded(tokens.name());
        if (!tokens.accept("OWNER", "TO")) {
            throw Errors.notSupported("ALTER SCHEMA", position);
        }
        String owner = new UserReader(tokens).reference().toSql();
        tokens.notice("ALTER SCHEMA has no effect: a schema is owned by its creator");
        return nothing("ALTER SCHEMA " + schema + " OWNER TO " + owner);
    }

    /** Takes COMMENT ON SCHEMA without effect, as dumps write it for the schema public. */
    private Statement commentOnSchema() throws SqlException {
        String schema = Identifier.quoteIfNeeded(tokens.name());
        tokens.expect("IS");
        String comment = tokens.accept("NULL") ? "NULL" : SqlQuotes.literal(tokens.string());
        tokens.notice("COMMENT ON SCHEMA has no effect: only sequences have comments");
        return nothing("COMMENT ON SCHEMA " + schema + " IS " + comment);
    }

    private Statement nothing(String text) throws SqlException {
        tokens.expectEnd();
        return new Session(List.of(new SessionAction(SessionAction.Kind.NONE, text, null)));
    }

    private Statement owner(QualifiedName name, boolean ifExists) throws SqlException {
        tokens.expect("TO");
        UserReference owner = new UserReader(tokens).reference();
        tokens.expectEnd();
        return new AlterSequenceOwner(name, ifExists, owner);
    }

    Statement drop() throws SqlException {
        if (isUser()) {
            return new UserReader(tokens).drop();
        }
        boolean schema = object("DROP ").equals("SCHEMA");
        boolean ifExists = tokens.accept("IF", "EXISTS");
        List<String> schemas = new ArrayList<>();
        List<QualifiedName> sequences = new ArrayList<>();
        do {
            if (schema) {
                schemas.add(tokens.name());
            } else {
                sequences.add(tokens.qualifiedName());
            }
        } while (tokens.acceptSymbol(','));
        checkCount(Math.max(schemas.size(), sequences.size()), schema ? "schemas" : "sequences");
        ifExists |= tokens.accept("IF", "EXISTS");
        boolean cascade = tokens.accept("CASCADE");
        if (cascade) {
            tokens.accept("CONSTRAINTS");
        } else {
            tokens.accept("RESTRICT");
        }
        if (!tokens.atEnd()) {
            throw tokens.unexpected("expected a comma", "CASCADE", "RESTRICT");
        }
        return schema
                ? new DropSchema(schemas, ifExists, cascade)
                : new DropSequence(sequences, ifExists);
    }

    Statement comment() throws SqlException {
        tokens.expect("ON");
        if (object(COMMENT_OBJECT).equals("SCHEMA")) {
            return commentOnSchema();
        }
        QualifiedName name = tokens.qualifiedName();
        tokens.expect("IS");
        if (tokens.accept("NULL")) {
            tokens.expectEnd();
            return new CommentOnSequence(name, null);
        }
        String comment = tokens.string();
        tokens.expectEnd();
        return new CommentOnSequence(name, comment);
    }

    /** Reads SEQUENCE or SCHEMA; refuses other objects by name. */
    private String object(String command) throws SqlException {
        Token token = tokens.peek();
        if (token != null && token.isName()) {
            String word = Identifier.fold(token.text());
            if (OTHER_OBJECTS.contains(word)) {
                throw Errors.error(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        command + word.toUpperCase(Locale.ROOT) + " is not supported",
                        KINDS,
                        token.position());
            }
        }
        return tokens.expect("SEQUENCE", "SCHEMA");
    }

    private void refuse(String word, String what) throws SqlException {
        if (tokens.isNext(word)) {
            throw Errors.notSupported(what, tokens.position());
        }
    }

    private boolean isUser() {
        return tokens.accept("USER") || tokens.accept("ROLE");
    }

    static void checkCount(int names, String what) throws SqlException {
        if (names > SqlLimits.NAMES_MAX) {
            throw Errors.error(
                    SqlState.PROGRAM_LIMIT,
                    "the statement names "
                            + names
                            + " "
                            + what
                            + "; the limit is "
                            + SqlLimits.NAMES_MAX,
                    "split it into several statements",
                    0);
        }
    }
}
