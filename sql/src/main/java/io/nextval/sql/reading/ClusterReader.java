package io.nextval.sql.reading;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.reading.term.Numbers;
import io.nextval.sql.statement.AddHost;
import io.nextval.sql.statement.RemoveNode;
import io.nextval.sql.statement.SetGroups;
import io.nextval.sql.statement.SetLeaderZone;
import io.nextval.sql.statement.SetReplicas;
import io.nextval.sql.statement.Statement;
import io.nextval.sql.text.Scanner;
import io.nextval.sql.text.Token;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.regex.Pattern;

/** Reads the rest of a statement after ALTER CLUSTER. */
final class ClusterReader {
    /** An even number of voters tolerates no more failures than one voter fewer. */
    private static final Set<Long> REPLICAS = Set.of(3L, 5L, 7L);

    /** A name, or an IPv6 address, which has two colons at least; a port has one before it. */
    private static final Pattern HOST =
            Pattern.compile("[\\w.-]+|[0-9a-fA-F]*:[0-9a-fA-F.]*:[\\w.:%-]*");

    /** As in the domain name system. */
    private static final int HOST_CHARS_MAX = 253;

    private final Tokens tokens;

    ClusterReader(Tokens tokens) {
        this.tokens = tokens;
    }

    Statement alter() throws SqlException {
        if (tokens.isNext("ADD", "NODE")) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "ALTER CLUSTER ADD NODE is not supported",
                    "a node joins when it is started: nextval server --id n4 --data DIR"
                            + " --join HOST:PORT",
                    tokens.position());
        }
        switch (tokens.expect("ADD", "REMOVE", "SET")) {
            case "ADD" -> {
                tokens.expect("HOST");
                return new AddHost(host());
            }
            case "SET" -> {
                return switch (tokens.expect("GROUPS", "LEADER", "REPLICAS")) {
                    case "GROUPS" -> new SetGroups(groups());
                    case "LEADER" -> new SetLeaderZone(zone());
                    default -> new SetReplicas(replicas());
                };
            }
            default -> {
                tokens.expect("NODE");
                String node = node();
                tokens.expectEnd();
                return new RemoveNode(node);
            }
        }
    }

    private String host() throws SqlException {
        int position = tokens.position();
        String host = tokens.string();
        tokens.expectEnd();
        if (host.length() > HOST_CHARS_MAX || !HOST.matcher(host).matches()) {
            throw Errors.error(
                    SqlState.INVALID_PARAMETER_VALUE,
                    '"' + Errors.shorten(host) + "\" is not a valid host name or address",
                    "omit the port, as in ALTER CLUSTER ADD HOST 'db4'",
                    position);
        }
        return host;
    }

    private @Nullable Long groups() throws SqlException {
        Long groups = null;
        if (!tokens.accept("DEFAULT")) {
            int position = tokens.position();
            String number = tokens.number();
            if (number == null) {
                throw tokens.unexpected("expected a number or DEFAULT", "DEFAULT");
            }
            groups = Numbers.bigint(number, position);
        }
        tokens.expectEnd();
        return groups;
    }

    private @Nullable String zone() throws SqlException {
        tokens.expect("ZONE");
        String zone = tokens.accept("DEFAULT") ? null : tokens.string();
        tokens.expectEnd();
        return zone;
    }

    private int replicas() throws SqlException {
        int position = tokens.position();
        long replicas = tokens.bigint();
        tokens.expectEnd();
        if (!REPLICAS.contains(replicas)) {
            throw Errors.error(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "REPLICAS (" + replicas + ") must be 3, 5 or 7",
                    "",
                    position);
        }
        return (int) replicas;
    }

    /** Reads a node's id: any word, as no keyword can follow, or a text in quotes of any kind. */
    private String node() throws SqlException {
        Token token = tokens.next("expected the name of a node");
        boolean quoted =
                token.kind() == Scanner.Kind.STRING || token.kind() == Scanner.Kind.QUOTED_NAME;
        if (quoted && !token.unquoted().isEmpty()) {
            return Identifier.checkLength(token.unquoted(), token.position());
        }
        if (token.kind() != Scanner.Kind.WORD || !Identifier.isUnquotedName(token.text())) {
            throw Errors.syntaxAt(token.text(), "expected the name of a node", token.position());
        }
        String name = Identifier.fold(token.text());
        Token next = tokens.peek();
        if (next != null && next.isSymbol('-') && next.start() == token.end()) {
            throw Errors.syntaxAt(
                    next.text(),
                    "quote a name that contains a hyphen: '" + name + rest() + "'",
                    next.position());
        }
        return Identifier.checkLength(name, token.position());
    }

    /** Reads what follows a name without a space, up to the end of the statement. */
    private String rest() throws SqlException {
        StringBuilder rest = new StringBuilder();
        int end = tokens.position();
        while (!tokens.atEnd() && tokens.position() == end) {
            Token next = tokens.next("");
            rest.append(Identifier.fold(next.text()));
            end = next.end() + 1;
        }
        return rest.toString();
    }
}
