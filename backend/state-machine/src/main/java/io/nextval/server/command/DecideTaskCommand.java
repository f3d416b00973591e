package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTask;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Finding;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.Arrays;
import java.util.List;

/**
 * Commits or aborts a cross-group transaction in the catalog, based on the groups' findings. The
 * first such command decides. Idempotent.
 *
 * @param findings one for each group that takes part, in the order of their numbers
 */
public record DecideTaskCommand(long task, List<Finding> findings) implements Command {

    public DecideTaskCommand {
        findings = List.copyOf(findings);
        if (findings.size() > CommandLimits.SLOT_RUNS_MAX) {
            throw new CommandFormatException(
                    findings.size()
                            + " findings are more than the limit of "
                            + CommandLimits.SLOT_RUNS_MAX);
        }
    }

    @Override
    public CommandTag tag() {
        return switch (Finding.form(findings)) {
            case NAMES -> CommandTag.DECIDE_TASK;
            case OWNERS -> CommandTag.DECIDE_TASK_MORE;
            case GRANTS -> CommandTag.DECIDE_TASK_GRANT;
        };
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(task);
        out.writeUnsigned(findings.size());
        Finding.Form form = Finding.form(findings);
        for (Finding finding : findings) {
            TaskCodec.writeFinding(out, finding, form);
        }
    }

    static DecideTaskCommand read(ByteReader in) {
        return readForm(in, Finding.Form.NAMES);
    }

    static DecideTaskCommand readWithOwners(ByteReader in) {
        return readForm(in, Finding.Form.OWNERS);
    }

    static DecideTaskCommand readWithGrants(ByteReader in) {
        return readForm(in, Finding.Form.GRANTS);
    }

    private static DecideTaskCommand readForm(ByteReader in, Finding.Form form) {
        long task = readTask(in);
        Finding[] findings =
                new Finding[in.readCount(CommandLimits.SLOT_RUNS_MAX, 2, "finding count")];
        for (int i = 0; i < findings.length; i++) {
            findings[i] = TaskCodec.readFinding(in, form);
        }
        List<Finding> all = Arrays.asList(findings);
        in.require(Finding.form(all) == form, "findings with nothing more to say,");
        return new DecideTaskCommand(task, all);
    }
}
