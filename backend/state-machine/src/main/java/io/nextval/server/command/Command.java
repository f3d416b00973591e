package io.nextval.server.command;

import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SequenceOptions;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.UUID;

/**
 * One request to the replicated state of a group. Immutable; made by any thread. A constructor that
 * is given a text which a log entry cannot carry throws {@link CommandFormatException}, so that one
 * bad request never spoils the batch of others.
 */
public sealed interface Command {
    /** What a database is called in errors. */
    String DATABASE = "database";

    /** What a node's id is called in errors. */
    String NODE_ID = "node id";

    /** What a host's name is called in errors. */
    String HOST = "host";

    /** A command that is executed once per ticket, however often it is in the log. */
    sealed interface Ticketed extends Command {
        Ticket ticket();
    }

    /** Admits the commands that have files of their own to this sealed type. */
    sealed interface Later extends Ticketed permits LaterCommand {}

    /**
     * Asks for a registration whose number nobody can guess; the same {@code clientId} of the same
     * user always gets the same one.
     *
     * @param userId who logged in; 0 for nobody, or for the cluster itself
     * @param clientId known to the client alone
     */
    record RegisterClient(long userId, UUID clientId) implements Command {
        public RegisterClient {
            if (userId != 0) {
                Privileges.checkUser(userId);
            }
        }

        /** Without the client's id, which no log may show. */
        @Override
        public String toString() {
            return "RegisterClient[userId=" + userId + "]";
        }
    }

    /**
     * Asks for {@code count} values of the sequence with this id.
     *
     * @param atomic all of them or none; otherwise what is left, if that is at least one
     */
    record Next(Ticket ticket, long sequenceId, long count, boolean atomic) implements Ticketed {}

    /** As {@link Next}, for a caller that does not know the id yet. */
    record NextByName(Ticket ticket, String schema, String name, long count, boolean atomic)
            implements Ticketed {
        public NextByName {
            Texts.checkSequence(schema, name);
        }
    }

    /**
     * Settles numbers of a sequence that keeps accounts, or makes them void.
     *
     * @param reason why they are void; null to settle them
     */
    record EndNumbers(
            Ticket ticket, String schema, String name, List<Long> numbers, @Nullable String reason)
            implements Ticketed {
        public EndNumbers {
            Texts.checkSequence(schema, name);
            numbers = List.copyOf(numbers);
            if (numbers.isEmpty() || numbers.size() > CommandLimits.ENDED_NUMBERS_MAX) {
                throw new CommandFormatException(
                        numbers.size()
                                + " numbers to settle are not within 1…"
                                + CommandLimits.ENDED_NUMBERS_MAX);
            }
            if (reason != null) {
                Texts.check("reason", reason, CommandLimits.REASON_BYTES_MAX);
                if (reason.isEmpty()) {
                    throw new CommandFormatException("the reason is empty");
                }
            }
        }
    }

    /** Forgets the accounts of all numbers of a sequence up to one. */
    record ForgetNumbers(Ticket ticket, String schema, String name, long upTo) implements Ticketed {
        public ForgetNumbers {
            Texts.checkSequence(schema, name);
        }
    }

    /**
     * Asks for the number of a key: the next value at first, and the same whenever it is asked for
     * again. So it needs no ticket.
     *
     * @param userId who asks; 0 for nobody who logged in, who may do everything
     * @param superuser whether the user passes every check
     * @param known whether only a number is wanted that the key has already, since there is no room
     *     for another
     */
    record NumberFor(
            long userId, boolean superuser, String schema, String name, String key, boolean known)
            implements Command {
        public NumberFor {
            if (userId != 0) {
                Privileges.checkUser(userId);
            }
            Texts.checkSequence(schema, name);
            Texts.check("the key", key, CommandLimits.KEY_BYTES_MAX);
            if (key.isEmpty()) {
                throw new CommandFormatException("the key is empty");
            }
        }
    }

    /**
     * Gives keys the numbers that they had in another cluster, or before it was lost; those that
     * have one keep it.
     *
     * @param packed see {@link PackedKeys}
     */
    record AddKeys(Ticket ticket, String schema, String name, String packed) implements Ticketed {
        public AddKeys {
            Texts.checkSequence(schema, name);
            PackedKeys.check(packed);
        }
    }

    /**
     * Creates a sequence whose options are resolved and checked.
     *
     * @param schemaId the incarnation of the schema that is meant; 0 is that of public
     */
    record CreateSequence(
            Ticket ticket,
            String schema,
            String name,
            SequenceDefinition definition,
            boolean ifNotExists,
            long schemaId)
            implements Ticketed {
        public CreateSequence {
            Texts.checkSequence(schema, name);
        }
    }

    /**
     * Changes a sequence's definition, its place, or both, by PostgreSQL's rules.
     *
     * @param options what was said; it is merged into the definition that is in force at apply
     * @param restart whether RESTART was said
     * @param restartWith the value of RESTART WITH; null without one, which means the start value
     */
    record AlterSequence(
            Ticket ticket,
            String schema,
            String name,
            boolean ifExists,
            SequenceOptions options,
            boolean restart,
            @Nullable Long restartWith)
            implements Ticketed {
        public AlterSequence {
            Texts.checkSequence(schema, name);
            if (restartWith != null && !restart) {
                throw new CommandFormatException("a restart value without a restart");
            }
        }
    }

    /**
     * Puts a sequence at a value.
     *
     * @param called whether the value counts as handed out, so that the next one follows it
     */
    record SetValue(Ticket ticket, String schema, String name, long value, boolean called)
            implements Ticketed {
        public SetValue {
            Texts.checkSequence(schema, name);
        }
    }

    /** Sets a sequence's comment, or removes it with null. */
    record CommentSequence(Ticket ticket, String schema, String name, @Nullable String comment)
            implements Ticketed {
        public CommentSequence {
            Texts.checkSequence(schema, name);
            if (comment != null) {
                Texts.check("comment", comment, CommandLimits.COMMENT_BYTES_MAX);
            }
        }
    }

    /** Drops a sequence; its id is never used again. */
    record DropSequence(Ticket ticket, String schema, String name, boolean ifExists)
            implements Ticketed {
        public DropSequence {
            Texts.checkSequence(schema, name);
        }
    }

    /**
     * Reserves values for a driver, which may hand them out by itself for a while. Of a sequence
     * that is served strictly it gets one value, to be used at once. A block never goes over the
     * end of a cycle, and is shorter than asked for where the sequence ends.
     *
     * @param count how many values; at least 1
     * @param validMillis for how long the values are good, counted by the driver from before the
     *     first sending of its request
     */
    record Reserve(Ticket ticket, String schema, String name, long count, long validMillis)
            implements Ticketed {
        public Reserve {
            Texts.checkSequence(schema, name);
            if (validMillis < 1 || validMillis > CommandLimits.BLOCK_VALIDITY_MILLIS_MAX) {
                throw new CommandFormatException(
                        "a validity of "
                                + validMillis
                                + " ms is not within 1…"
                                + CommandLimits.BLOCK_VALIDITY_MILLIS_MAX);
            }
        }
    }

    /**
     * GRANT or REVOKE on a sequence.
     *
     * @param privileges bits of {@link Privileges}, at least one
     * @param userIds to whom or from whom; {@link Privileges#PUBLIC} is everybody
     */
    record GrantOnSequence(
            Ticket ticket,
            String schema,
            String name,
            boolean revoke,
            int privileges,
            List<Long> userIds)
            implements Ticketed {
        public GrantOnSequence {
            Texts.checkSequence(schema, name);
            userIds = List.copyOf(userIds);
            Privileges.check(privileges, Privileges.ON_SEQUENCE, userIds);
        }
    }

    /** Gives a sequence another owner. */
    record SetSequenceOwner(Ticket ticket, String schema, String name, long userId)
            implements Ticketed {
        public SetSequenceOwner {
            Texts.checkSequence(schema, name);
            Privileges.checkUser(userId);
        }
    }

    /**
     * A command of a user who logged in: privileges are checked when the command is applied, and
     * what it creates belongs to the user. A command without this wrapping may do everything, and
     * what it creates belongs to nobody.
     *
     * @param userId who asks; at least 1
     * @param superuser whether the user passes every check in a sequencer group; the catalog looks
     *     it up by itself
     */
    record As(long userId, boolean superuser, Ticketed command) implements Ticketed {
        public As {
            Privileges.checkUser(userId);
            if (command instanceof As) {
                throw new CommandFormatException("a command in the names of two users");
            }
        }

        @Override
        public Ticket ticket() {
            return command.ticket();
        }
    }

    /**
     * A command of an application that numbers rows of another database: it is done unless it would
     * take numbers away from, or give them twice to, applications of other databases.
     *
     * @param database what messages call the database, and what tells it from others
     * @param command to create, alter, set or drop a sequence
     */
    record ForDatabase(String database, Ticketed command) implements Ticketed {
        public ForDatabase {
            Texts.check(DATABASE, database, CommandLimits.NAME_BYTES_MAX);
            if (!(command instanceof CreateSequence
                    || command instanceof AlterSequence
                    || command instanceof SetValue
                    || command instanceof DropSequence)) {
                throw new CommandFormatException("nothing that is asked for a database");
            }
        }

        @Override
        public Ticket ticket() {
            return command.ticket();
        }
    }

    /** Says that applications of a database draw from a sequence, see {@link ForDatabase}. */
    record UseSequence(Ticket ticket, String schema, String name, String database)
            implements Ticketed {
        public UseSequence {
            Texts.checkSequence(schema, name);
            Texts.check(DATABASE, database, CommandLimits.NAME_BYTES_MAX);
        }
    }

    /**
     * Creates a user; for the catalog.
     *
     * @param verifier what a password is checked with, as PostgreSQL writes it; null for a user
     *     that cannot log in with one
     */
    record CreateUser(Ticket ticket, String name, boolean superuser, @Nullable String verifier)
            implements Ticketed {
        public CreateUser {
            Texts.check("user name", name, CommandLimits.NAME_BYTES_MAX);
            Texts.checkVerifier(verifier);
        }

        /** Without the verifier, which no log may show. */
        @Override
        public String toString() {
            return "CreateUser[name=" + name + ", superuser=" + superuser + "]";
        }
    }

    /**
     * Changes a user; for the catalog.
     *
     * @param superuser null to leave it as it is
     * @param setVerifier whether {@code verifier} takes the place of the one there is
     * @param verifier null to remove it
     */
    record AlterUser(
            Ticket ticket,
            String name,
            @Nullable Boolean superuser,
            boolean setVerifier,
            @Nullable String verifier)
            implements Ticketed {
        public AlterUser {
            Texts.check("user name", name, CommandLimits.NAME_BYTES_MAX);
            Texts.checkVerifier(verifier);
            if (verifier != null && !setVerifier) {
                throw new CommandFormatException("a verifier that is not to be set");
            }
        }

        /** Without the verifier, as {@link CreateUser#toString}. */
        @Override
        public String toString() {
            return "AlterUser[name=" + name + "]";
        }
    }

    /** Drops users, all of them or none; for the catalog. Their ids are never used again. */
    record DropUser(Ticket ticket, List<String> names, boolean ifExists) implements Ticketed {
        public DropUser {
            names = List.copyOf(names);
            Task.checkNames("user name", names);
        }
    }

    /** GRANT or REVOKE on a schema, as {@link GrantOnSequence}; for the catalog. */
    record GrantOnSchema(
            Ticket ticket, String schema, boolean revoke, int privileges, List<Long> userIds)
            implements Ticketed {
        public GrantOnSchema {
            Texts.check("schema name", schema, CommandLimits.NAME_BYTES_MAX);
            userIds = List.copyOf(userIds);
            Privileges.check(privileges, Privileges.ON_SCHEMA, userIds);
        }
    }

    /** GRANT or REVOKE on several schemas, all of them or none; for the catalog. */
    record GrantOnSchemas(Ticket ticket, List<String> schemas, GrantChange change)
            implements Ticketed {
        public GrantOnSchemas {
            schemas = List.copyOf(schemas);
            Task.checkNames("schema name", schemas);
            change = change.within(Privileges.ON_SCHEMA);
        }
    }

    /** Creates a schema; for the catalog. */
    record CreateSchema(Ticket ticket, String name, boolean ifNotExists) implements Ticketed {
        public CreateSchema {
            Texts.check("schema name", name, CommandLimits.NAME_BYTES_MAX);
        }
    }

    /**
     * Queues a task; for the catalog, whose answer is the task's id. The outcome is forgotten when
     * the client has settled the ticket.
     */
    record BeginTask(Ticket ticket, Task task) implements Ticketed {}

    /**
     * Changes nothing: whoever sees it applied knows that all before it is applied too.
     *
     * @param reader who waits for it, a number that each running member chooses at random
     * @param number which of the reader's barriers it is
     */
    record Barrier(long reader, long number) implements Command {}

    /**
     * Locks, for a task, the sequences and schemas that are named, and says what there is. Nothing
     * can happen to what is locked until {@link FinishTask}. May be proposed again without harm.
     *
     * @param sequences those of the named ones whose slots the group owns; or none
     * @param schemas the schemas to be dropped, or those with the sequences of a grant; or none
     * @param userId who must own the sequences that are named; 0 if nobody needs to
     * @param grant what is to be changed on the sequences that are named or in the schemas; null if
     *     they are to be dropped
     */
    record PrepareTask(
            long task,
            List<Target> sequences,
            List<SchemaRef> schemas,
            long userId,
            @Nullable GrantChange grant)
            implements Command {

        /** Prepares to drop what is named. */
        public PrepareTask(
                long task, List<Target> sequences, List<SchemaRef> schemas, long userId) {
            this(task, sequences, schemas, userId, null);
        }

        public PrepareTask {
            if (userId != 0) {
                Privileges.checkUser(userId);
            }
            sequences = List.copyOf(sequences);
            schemas = List.copyOf(schemas);
            if (sequences.size() + schemas.size() > CommandLimits.TASK_NAMES_MAX) {
                throw new CommandFormatException(
                        "more than " + CommandLimits.TASK_NAMES_MAX + " names to prepare");
            }
        }
    }

    /**
     * Drops, if {@code commit}, what was locked for a task, or changes the grants on it, and
     * unlocks the rest. May be proposed again without harm.
     */
    record FinishTask(long task, boolean commit) implements Command {}

    /**
     * A group's part of {@link Task.CreateSequences}: first locks those names that are free, and
     * says which, then creates the sequences and ends the task here. May be proposed again without
     * harm.
     *
     * @param finish false for the first step, true for the second
     * @param owner who owns them; 0 for nobody
     * @param sequences those whose slots the group owns
     */
    record CreateStep(long task, boolean finish, long owner, List<NewSequence> sequences)
            implements Command {
        public CreateStep {
            sequences = List.copyOf(sequences);
            if (sequences.size() > CommandLimits.TASK_NAMES_MAX) {
                throw new CommandFormatException(
                        "more than " + CommandLimits.TASK_NAMES_MAX + " sequences to create");
            }
        }

        /** The second step with the same sequences. */
        public CreateStep finished() {
            return new CreateStep(task, true, owner, sequences);
        }
    }

    /**
     * Tells the catalog what all groups found, on which it decides. The first one decides; may be
     * proposed again without harm.
     *
     * @param findings one of each group that took part, in the order of their numbers
     */
    record DecideTask(long task, List<Finding> findings) implements Command {
        public DecideTask {
            findings = List.copyOf(findings);
            if (findings.size() > CommandLimits.SLOT_RUNS_MAX) {
                throw new CommandFormatException(
                        findings.size()
                                + " findings are more than the limit of "
                                + CommandLimits.SLOT_RUNS_MAX);
            }
        }
    }

    /** Tells the catalog that all groups have finished a task. May be proposed again. */
    record CompleteTask(long task) implements Command {}

    /**
     * Makes a new group the owner of the slots {@code firstSlot…lastSlot}. Holds only in the one
     * batch that gives the group its first slots (which may carry several runs) and changes nothing
     * ever after, so that it may be proposed again without harm.
     */
    record AdoptSlots(int firstSlot, int lastSlot) implements Command {}

    /**
     * Has a sequencer group remember, from this entry on, how far dropped sequences were. May be
     * proposed again without harm.
     */
    record RememberDrops() implements Command {}

    /** Admits {@link SetBudget}, which has a file of its own, to this sealed type. */
    sealed interface OfMemory extends Command permits SetBudget {}

    /** Records a node in the catalog, or its new addresses. */
    record RecordNode(NodeRecord node) implements Command {}

    /**
     * Takes a node into the catalog that joined the cluster, or records its new addresses and zone.
     *
     * @param zone what the node shares a fate with, such as a rack or a data center; may be empty
     */
    record AdmitNode(NodeRecord node, String zone) implements Command {
        public AdmitNode {
            Texts.check("zone", zone, CommandLimits.NODE_TEXT_BYTES_MAX);
        }
    }

    /** Marks a node as leaving, for good; for the catalog. */
    record RemoveNode(Ticket ticket, String node) implements Ticketed {
        public RemoveNode {
            Texts.check(NODE_ID, node, CommandLimits.NODE_TEXT_BYTES_MAX);
        }
    }

    /**
     * Takes a node's record out of the catalog, when no group has the node any more, and remembers
     * that this data directory was removed. Changes nothing if another one has the id meanwhile, so
     * it may be proposed again.
     */
    record ForgetNode(String node, UUID incarnation) implements Command {
        public ForgetNode {
            Texts.check(NODE_ID, node, CommandLimits.NODE_TEXT_BYTES_MAX);
        }
    }

    /** Sets the number of voters per group, as a value of {@link Replicas}; for the catalog. */
    record SetReplicas(Ticket ticket, int replicas) implements Ticketed {}

    /**
     * Announces a host from which a node is to join, so that the nodes take its certificate; for
     * the catalog.
     */
    record ExpectHost(Ticket ticket, String host) implements Ticketed {
        public ExpectHost {
            Texts.check(HOST, host, CommandLimits.NODE_TEXT_BYTES_MAX);
        }
    }

    /**
     * Tells the catalog of a start of a node. It is refused if a later one is known, or another one
     * with the same number: then the data directory is a copy, or older than what the node had.
     *
     * @param starts how often the node was started with this data directory, this time included
     * @param start a random number of this start, so that it may be told again
     */
    record StartNode(String node, UUID incarnation, long starts, UUID start) implements Command {
        public StartNode {
            Texts.check(NODE_ID, node, CommandLimits.NODE_TEXT_BYTES_MAX);
        }
    }

    /** Gives every slot its first group in the catalog; changes nothing once there is a map. */
    record AssignSlots(List<SlotRun> runs) implements Command {
        public AssignSlots {
            runs = List.copyOf(runs);
            if (runs.size() > CommandLimits.SLOT_RUNS_MAX) {
                throw new CommandFormatException(
                        runs.size()
                                + " slot runs are more than the limit of "
                                + CommandLimits.SLOT_RUNS_MAX);
            }
        }
    }
}
