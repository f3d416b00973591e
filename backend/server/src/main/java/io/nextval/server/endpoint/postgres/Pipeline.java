package io.nextval.server.endpoint.postgres;

import io.netty.buffer.ByteBuf;
import io.nextval.server.endpoint.postgres.protocol.BackendWriter;
import io.nextval.server.endpoint.postgres.protocol.FrontendMessage;
import io.nextval.server.endpoint.postgres.protocol.MalformedException;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Finds the messages that have arrived after an Execute of {@code nextval} and only repeat it, so
 * that they share its draw. On the event loop.
 *
 * <p>No number is left over: the repetitions are validated before the draw, and then answered here
 * without being executed, which cannot fail. They would only replace the unnamed statement and
 * portal with equal ones. Any other message ends the run, Sync too.
 */
final class Pipeline {

    private static final int STATEMENTS_MAX = 1_000;
    private static final int PARSE_SIZE_MAX = 1_024;

    private final SessionObjects kept;

    /** The last short Parse of the unnamed statement, and its result. */
    private FrontendMessage.@Nullable Parse lastParse;

    private @Nullable PreparedQuery lastParsed;

    Pipeline(SessionObjects kept) {
        this.kept = kept;
    }

    void parsed(FrontendMessage.Parse parse, PreparedQuery statement) {
        if (parse.name().isEmpty()
                && parse.text().length() + parse.types().length <= PARSE_SIZE_MAX) {
            lastParse = parse;
            lastParsed = statement;
        }
    }

    /** How many statements at the head of the messages repeat the unnamed portal. */
    int repetitions(Iterable<FrontendMessage> waiting, Portal portal, int rowsMax, ZoneId zone) {
        int count = 0;
        boolean bound = false;
        for (FrontendMessage message : waiting) {
            if (message instanceof FrontendMessage.Bind bind && repeats(bind, portal, zone)) {
                bound = true;
            } else if (bound
                    && message.equals(new FrontendMessage.Execute("", rowsMax))
                    && count < STATEMENTS_MAX) {
                bound = false;
                count++;
            } else if (!(message instanceof FrontendMessage.Parse parse && repeats(parse))
                    && !(message instanceof FrontendMessage.Flush)
                    && !message.equals(new FrontendMessage.Describe('P', ""))) {
                break;
            }
        }
        return count;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean repeats(FrontendMessage.Parse parse) {
        return lastParse != null
                && lastParsed == kept.findStatement("")
                && parse.name().isEmpty()
                && parse.text().equals(lastParse.text())
                && Arrays.equals(parse.types(), lastParse.types());
    }

    private boolean repeats(FrontendMessage.Bind bind, Portal portal, ZoneId zone) {
        PreparedQuery statement = kept.findStatement(bind.statement());
        if (statement == null
                || !bind.portal().isEmpty()
                || !Objects.equals(statement.text(), portal.statement.text())
                || !Arrays.equals(bind.resultFormats(), portal.formats)) {
            return false;
        }
        try {
            Portal.checkCounts(statement, bind);
            return Portal.of(statement, Portal.parameters(statement, bind, zone), portal.formats)
                    .values
                    .equals(portal.values);
        } catch (SQLException | MalformedException e) {
            return false; // the message gets its error in its turn
        }
    }

    /** Answers the messages of one repetition before its Execute, and consumes that too. */
    static void answerUpToExecute(Supplier<FrontendMessage> messages, Portal portal, ByteBuf out) {
        for (FrontendMessage next = messages.get();
                !(next instanceof FrontendMessage.Execute);
                next = messages.get()) {
            if (next instanceof FrontendMessage.Describe) {
                BackendWriter.rowDescription(
                        out, Objects.requireNonNull(portal.statement.columns()), portal.formats);
            } else if (!(next instanceof FrontendMessage.Flush)) {
                BackendWriter.plain(out, next instanceof FrontendMessage.Parse ? '1' : '2');
            }
        }
    }
}
