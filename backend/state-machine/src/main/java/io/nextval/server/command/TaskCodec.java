package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Encodes and decodes tasks and their parts for log entries and snapshots. Stateless. */
public final class TaskCodec {
    private static final int DROP_SEQUENCES = 1;
    private static final int DROP_SCHEMAS = 2;
    private static final int GRANT_ON_SEQUENCES = 3;
    private static final int GRANT_IN_SCHEMAS = 4;
    private static final int CREATE_SEQUENCES = 5;
    private static final int MOVE_SLOTS = 6;
    private static final int RENAME_SEQUENCE = 7;
    private static final int LIMIT_TEXT_BYTES_MAX = 1024;

    private TaskCodec() {}

    public static void write(ByteWriter out, Task task) {
        if (task instanceof Task.DropSequences drop) {
            out.writeByte(DROP_SEQUENCES);
            writeTargets(out, drop.sequences());
            out.writeBoolean(drop.ifExists());
        } else if (task instanceof Task.DropSchemas drop) {
            out.writeByte(DROP_SCHEMAS);
            writeNames(out, drop.schemas());
            out.writeBoolean(drop.ifExists());
            out.writeBoolean(drop.cascade());
        } else if (task instanceof Task.GrantOnSequences grant) {
            out.writeByte(GRANT_ON_SEQUENCES);
            writeTargets(out, grant.sequences());
            CommandFields.writeGrant(out, grant.change());
        } else if (task instanceof Task.GrantInSchemas grant) {
            out.writeByte(GRANT_IN_SCHEMAS);
            writeNames(out, grant.schemas());
            CommandFields.writeGrant(out, grant.change());
        } else if (task instanceof Task.CreateSequences create) {
            out.writeByte(CREATE_SEQUENCES);
            out.writeUnsigned(create.owner());
            writeNew(out, create.sequences());
        } else if (task instanceof Task.MoveSlots move) {
            out.writeByte(MOVE_SLOTS);
            out.writeUnsigned(move.firstSlot());
            out.writeUnsigned(move.lastSlot());
            out.writeUnsigned(move.from());
            out.writeUnsigned(move.to());
        } else if (task instanceof Task.RenameSequence rename) {
            out.writeByte(RENAME_SEQUENCE);
            writeTarget(out, rename.from());
            writeTarget(out, rename.to());
            out.writeUnsigned(rename.schemaId());
            out.writeBoolean(rename.ifExists());
            out.writeBoolean(rename.setsSchema());
        }
    }

    /** The encoded size of a new sequence in a log entry. */
    public static int bytes(NewSequence sequence) {
        ByteWriter out = new ByteWriter(64, CommandFormatException::new);
        writeNew(out, List.of(sequence));
        return out.size();
    }

    static void writeNew(ByteWriter out, List<NewSequence> sequences) {
        out.writeUnsigned(sequences.size());
        for (NewSequence sequence : sequences) {
            out.writeText(sequence.target().schema());
            out.writeText(sequence.target().name());
            out.writeUnsigned(sequence.schemaId());
            DefinitionCodec.write(out, sequence.definition());
        }
    }

    static List<NewSequence> readNew(ByteReader in) {
        int count = in.readCount(CommandLimits.TASK_NAMES_MAX, 10, "sequence count");
        NewSequence[] sequences = new NewSequence[count];
        for (int i = 0; i < count; i++) {
            sequences[i] =
                    new NewSequence(
                            readTarget(in),
                            in.readUpTo(Long.MAX_VALUE, "schema id"),
                            DefinitionCodec.read(in));
        }
        return Arrays.asList(sequences);
    }

    public static void writeNames(ByteWriter out, List<String> names) {
        out.writeUnsigned(names.size());
        names.forEach(out::writeText);
    }

    static List<String> readNames(ByteReader in) {
        int count = in.readCount(CommandLimits.TASK_NAMES_MAX, 1, "schema count");
        String[] names = new String[count];
        for (int i = 0; i < count; i++) {
            names[i] = in.readText(CommandLimits.NAME_BYTES_MAX, "schema name");
        }
        return Arrays.asList(names);
    }

    /** Writes a change of sequence privileges for {@link #readGrant}. */
    public static void writeGrant(ByteWriter out, GrantChange change) {
        CommandFields.writeGrant(out, change);
    }

    public static GrantChange readGrant(ByteReader in) {
        return CommandFields.readGrant(in, Privileges.ON_SEQUENCE);
    }

    public static Task read(ByteReader in) {
        int kind = in.readByte("task kind");
        return switch (kind) {
            case DROP_SEQUENCES -> dropSequences(in);
            case DROP_SCHEMAS -> dropSchemas(in);
            case GRANT_ON_SEQUENCES -> {
                List<Target> sequences = readTargets(in);
                GrantChange change = readGrant(in);
                yield sized(in, () -> new Task.GrantOnSequences(sequences, change));
            }
            case GRANT_IN_SCHEMAS -> {
                List<String> schemas = readNames(in);
                GrantChange change = readGrant(in);
                yield sized(in, () -> new Task.GrantInSchemas(schemas, change));
            }
            case CREATE_SEQUENCES -> {
                long owner = in.readUpTo(Privileges.USER_ID_MAX, "user id");
                List<NewSequence> sequences = readNew(in);
                yield sized(in, () -> new Task.CreateSequences(owner, sequences));
            }
            case MOVE_SLOTS -> moveSlots(in);
            case RENAME_SEQUENCE ->
                    new Task.RenameSequence(
                            readTarget(in),
                            readTarget(in),
                            in.readUpTo(Long.MAX_VALUE, "schema id"),
                            in.readBoolean("if exists"),
                            in.readBoolean("sets the schema"));
            default -> throw in.fail("unknown task kind " + kind);
        };
    }

    public static Task.Transfer readTransfer(ByteReader in) {
        if (read(in) instanceof Task.Transfer transfer) {
            return transfer;
        }
        throw in.fail("a task that transfers nothing,");
    }

    private static Task moveSlots(ByteReader in) {
        int first = (int) in.readUpTo(Integer.MAX_VALUE, "first slot");
        int last = (int) in.readUpTo(Integer.MAX_VALUE, "last slot");
        int from = (int) in.readUpTo(Integer.MAX_VALUE, "source group");
        int to = (int) in.readUpTo(Integer.MAX_VALUE, "target group");
        return sized(in, () -> new Task.MoveSlots(first, last, from, to));
    }

    private static Task dropSequences(ByteReader in) {
        List<Target> sequences = readTargets(in);
        boolean ifExists = in.readBoolean("if exists");
        return sized(in, () -> new Task.DropSequences(sequences, ifExists));
    }

    private static Task dropSchemas(ByteReader in) {
        List<String> schemas = readNames(in);
        boolean ifExists = in.readBoolean("if exists");
        boolean cascade = in.readBoolean("cascade");
        return sized(in, () -> new Task.DropSchemas(schemas, ifExists, cascade));
    }

    /** Constructs a task, and reports a violated size limit as an error of the reader. */
    private static Task sized(ByteReader in, Supplier<Task> task) {
        try {
            return task.get();
        } catch (CommandFormatException e) {
            throw in.fail(String.valueOf(e.getMessage()));
        }
    }

    public static void writeTargets(ByteWriter out, List<Target> targets) {
        out.writeUnsigned(targets.size());
        targets.forEach(target -> writeTarget(out, target));
    }

    private static void writeTarget(ByteWriter out, Target target) {
        out.writeText(target.schema());
        out.writeText(target.name());
    }

    public static List<Target> readTargets(ByteReader in) {
        int count = in.readCount(CommandLimits.TASK_NAMES_MAX, 2, "sequence count");
        Target[] targets = new Target[count];
        for (int i = 0; i < count; i++) {
            targets[i] = readTarget(in);
        }
        return Arrays.asList(targets);
    }

    private static Target readTarget(ByteReader in) {
        return new Target(
                in.readText(CommandLimits.NAME_BYTES_MAX, "schema name"),
                in.readText(CommandLimits.NAME_BYTES_MAX, "sequence name"));
    }

    public static void writeSchemas(ByteWriter out, List<SchemaRef> schemas) {
        out.writeUnsigned(schemas.size());
        for (SchemaRef schema : schemas) {
            out.writeUnsigned(schema.id());
            out.writeText(schema.name());
        }
    }

    public static List<SchemaRef> readSchemas(ByteReader in) {
        int count = in.readCount(CommandLimits.TASK_NAMES_MAX, 2, "schema count");
        SchemaRef[] schemas = new SchemaRef[count];
        for (int i = 0; i < count; i++) {
            schemas[i] =
                    new SchemaRef(
                            in.readUpTo(Long.MAX_VALUE - 2, "schema id"),
                            in.readText(CommandLimits.NAME_BYTES_MAX, "schema name"));
        }
        return Arrays.asList(schemas);
    }

    /**
     * Writes a finding for {@link #readFinding}.
     *
     * @param form how much of it to write; at least its own {@link Finding#form}
     */
    public static void writeFinding(ByteWriter out, Finding finding, Finding.Form form) {
        out.writeUnsigned(finding.count());
        writeTargets(out, finding.names());
        if (form != Finding.Form.NAMES) {
            writeTargets(out, finding.notOwned());
            out.writeUnsigned(finding.heldMillis());
        }
        if (form == Finding.Form.GRANTS) {
            writeTargets(out, finding.passedOver());
            out.writeText(finding.limit());
        }
    }

    public static Finding readFinding(ByteReader in, Finding.Form form) {
        long count = in.readUpTo(Long.MAX_VALUE, "count");
        List<Target> names = readTargets(in);
        if (form == Finding.Form.NAMES) {
            return new Finding(count, names);
        }
        List<Target> notOwned = readTargets(in);
        long held = in.readUpTo(CommandLimits.HELD_MILLIS_MAX, "hold");
        return form == Finding.Form.OWNERS
                ? new Finding(count, names, notOwned, held)
                : new Finding(
                        count,
                        names,
                        notOwned,
                        held,
                        readTargets(in),
                        in.readText(LIMIT_TEXT_BYTES_MAX, "limit"));
    }
}
