package io.nextval.server.execution.statements.reply;

import io.nextval.server.execution.context.Schemas;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.DropSequence;
import io.nextval.sql.statement.ForDatabase;
import io.nextval.sql.statement.RenameSequence;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.Notice;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Adapts the messages of the state machine to a statement. A group knows neither sessions nor
 * schemas, so it qualifies every name outside {@code public}. The client instead sees the name as
 * it wrote it, or that the schema does not exist. As in PostgreSQL, DROP and "skipping" notices
 * omit the schema. Immutable.
 */
public final class AnswerMessages {
    /** For requests without SQL text: messages are passed on unchanged. */
    public static final AnswerMessages NONE = new AnswerMessages(Map.of(), List.of());

    private static final String PUBLIC = "public";

    private final Map<String, String> words;
    private final List<Notice> besides;

    private AnswerMessages(Map<String, String> words, List<Notice> besides) {
        this.words = words;
        this.besides = besides;
    }

    /**
     * For a DDL statement.
     *
     * @param sessionSchema the schema of unqualified names
     */
    public static AnswerMessages of(Statement asked, String sessionSchema, Schemas schemas) {
        Statement statement = asked instanceof ForDatabase of ? of.statement() : asked;
        Map<String, String> words = new LinkedHashMap<>();
        if (statement instanceof AlterSequence alter) {
            String shown = alter.ifExists() ? alter.name().name() : shown(alter.name());
            put(words, alter.name(), sessionSchema, shown);
        } else if (statement instanceof CommentOnSequence comment) {
            put(words, comment.name(), sessionSchema, shown(comment.name()));
        } else if (statement instanceof DropSequence drop) {
            for (QualifiedName name : drop.names()) {
                if (schemas.has(name)) {
                    put(words, name, sessionSchema, name.name());
                } else {
                    words.put("sequence \"" + shown(name) + '"', "schema \"" + name.schema() + '"');
                }
            }
        }
        return new AnswerMessages(words, List.of());
    }

    /**
     * For a rename. Its other messages have the new name, which may be spelled like the old one.
     */
    public static AnswerMessages of(RenameSequence rename, String sessionSchema) {
        QualifiedName name = rename.name();
        String shown = rename.ifExists() ? name.name() : shown(name);
        return new AnswerMessages(
                Map.of(missing(told(name, sessionSchema)), missing(shown)), List.of());
    }

    private static String missing(String name) {
        return "relation \"" + name + "\" does not exist";
    }

    /** For a statement about one sequence. */
    public static AnswerMessages of(QualifiedName name, String sessionSchema) {
        Map<String, String> words = new LinkedHashMap<>();
        put(words, name, sessionSchema, shown(name));
        return new AnswerMessages(words, List.of());
    }

    /** For a statement about several sequences. */
    public static AnswerMessages of(List<QualifiedName> names, String sessionSchema) {
        Map<String, String> words = new LinkedHashMap<>();
        names.forEach(name -> put(words, name, sessionSchema, shown(name)));
        return new AnswerMessages(words, List.of());
    }

    /** A copy that adds this notice to a successful result. */
    public AnswerMessages and(Notice notice) {
        return new AnswerMessages(
                words, Stream.concat(besides.stream(), Stream.of(notice)).toList());
    }

    /** The notices that a successful result gets in addition to the group's. */
    public List<Notice> besides() {
        return besides;
    }

    private static void put(
            Map<String, String> words, QualifiedName name, String sessionSchema, String shown) {
        words.putIfAbsent('"' + told(name, sessionSchema) + '"', '"' + shown + '"');
    }

    /** A name as a group writes it. */
    private static String told(QualifiedName name, String sessionSchema) {
        String schema = Schemas.nameOf(name, sessionSchema);
        return schema.equals(PUBLIC) ? name.name() : schema + '.' + name.name();
    }

    /** A name as messages show it, without quotes. */
    public static String shown(QualifiedName name) {
        return name.schema() == null ? name.name() : name.schema() + '.' + name.name();
    }

    /** The message for the client. */
    public String of(String message) {
        for (Map.Entry<String, String> word : words.entrySet()) {
            int at = message.indexOf(word.getKey());
            if (at >= 0) {
                int end = at + word.getKey().length();
                return message.substring(0, at) + word.getValue() + message.substring(end);
            }
        }
        return message;
    }
}
