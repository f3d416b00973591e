package io.nextval.server.command;

import static io.nextval.server.command.CommandTag.Trait.LARGE;
import static io.nextval.server.command.CommandTag.Trait.REWINDS;
import static io.nextval.server.command.Feature.BASE;
import static io.nextval.server.command.Feature.BUDGETS;
import static io.nextval.server.command.Feature.DATABASES;
import static io.nextval.server.command.Feature.INVARIANTS;
import static io.nextval.server.command.Feature.KEYS;
import static io.nextval.server.command.Feature.LEADER_BLOCKS;
import static io.nextval.server.command.Feature.MEMBERS;
import static io.nextval.server.command.Feature.STAMPS;
import static io.nextval.server.command.Feature.SUMMARIES;
import static io.nextval.server.command.GroupKind.ANY;
import static io.nextval.server.command.GroupKind.CATALOG;
import static io.nextval.server.command.GroupKind.SEQUENCER;
import static io.nextval.server.command.GroupKind.SLOT_OWNER;

import io.nextval.wire.codec.ByteReader;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/**
 * The table of log commands. A row has the command's first byte in a log entry, the method that
 * reads the rest, the feature that introduced it, the groups that apply it, and its traits. Where
 * one of these depends on the content, or on a wrapped command, the record overrides the method of
 * {@link Command}.
 *
 * <p>A number is never reused; 1 and 67 are retired. A command that has gained fields has one tag
 * for each layout.
 */
public enum CommandTag {
    NEXT(2, NextCommand::read, BASE, SLOT_OWNER),
    NEXT_BY_NAME(3, NextByNameCommand::read, BASE, SLOT_OWNER),
    CREATE_SEQUENCE(4, CreateSequenceCommand::read, BASE, SLOT_OWNER),
    DROP_SEQUENCE(5, DropSequenceCommand::read, BASE, SLOT_OWNER, REWINDS),
    CREATE_SEQUENCE_IN(6, CreateSequenceCommand::readInSchema, BASE, SLOT_OWNER),
    ALTER_SEQUENCE(7, AlterSequenceCommand::read, BASE, SLOT_OWNER, REWINDS),
    SET_VALUE(8, SetValueCommand::read, BASE, SLOT_OWNER, REWINDS),
    COMMENT_SEQUENCE(9, CommentSequenceCommand::read, BASE, SLOT_OWNER, LARGE),
    AS(10, AsUserCommand::read, BASE, ANY),
    GRANT_ON_SEQUENCE(11, GrantOnSequenceCommand::read, BASE, SLOT_OWNER, LARGE),
    SET_SEQUENCE_OWNER(12, SetSequenceOwnerCommand::read, BASE, SLOT_OWNER),
    RESERVE(13, ReserveCommand::read, BASE, SLOT_OWNER),
    REGISTER_CLIENT(14, RegisterClientCommand::read, BASE, ANY),
    FOR_DATABASE(15, ForDatabaseCommand::read, DATABASES, SLOT_OWNER, REWINDS),
    USE_SEQUENCE(16, UseSequenceCommand::read, DATABASES, SLOT_OWNER),
    NUMBER_FOR(17, NumberForCommand::read, KEYS, SEQUENCER),
    END_NUMBERS(18, EndNumbersCommand::read, KEYS, SLOT_OWNER),
    FORGET_NUMBERS(19, ForgetNumbersCommand::read, KEYS, SLOT_OWNER),
    ADD_KEYS(20, AddKeysCommand::read, KEYS, SLOT_OWNER, LARGE),
    ADVANCE(21, AdvanceCommand::read, STAMPS, SLOT_OWNER, LARGE),
    ADD_ACCOUNTS(22, RestoreAccountsCommand::read, STAMPS, SLOT_OWNER, LARGE),
    SET_QUOTA(23, SetQuotaCommand::read, STAMPS, SLOT_OWNER),
    ON_COUNTER(24, OnCounterCommand::read, STAMPS, ANY),
    COUNTER_KEY(25, CounterKeyCommand::read, STAMPS, ANY),
    ALTER_COUNTERS(26, AlterCountersCommand::read, STAMPS, SLOT_OWNER),
    // Rewinds if it creates a counter within the values that a draw would have skipped.
    ADVANCE_COUNTERS(27, AdvanceCountersCommand::read, STAMPS, SLOT_OWNER, LARGE, REWINDS),
    END_DOCUMENTS(28, EndDocumentsCommand::read, INVARIANTS, SLOT_OWNER),
    SUMMARIZE(29, SummarizeCommand::read, SUMMARIES, SEQUENCER),
    TAKE_BLOCK(30, TakeBlockCommand::read, LEADER_BLOCKS, SEQUENCER),
    RETURN_BLOCK(31, ReturnBlockCommand::read, LEADER_BLOCKS, SEQUENCER),
    ADOPT_SLOTS(32, AdoptSlotsCommand::read, BASE, SEQUENCER),
    BARRIER(33, BarrierCommand::read, BASE, ANY),
    PREPARE_TASK(34, PrepareTaskCommand::read, BASE, SEQUENCER),
    FINISH_TASK(35, FinishTaskCommand::read, BASE, SEQUENCER, REWINDS),
    PREPARE_TASK_AS(36, PrepareTaskCommand::readAsUser, BASE, SEQUENCER),
    PREPARE_TASK_GRANT(37, PrepareTaskCommand::readWithGrant, BASE, SEQUENCER),
    REMEMBER_DROPS(38, RememberDropsCommand::read, MEMBERS, SEQUENCER),
    CREATE_STEP(39, CreateStepCommand::read, BASE, SEQUENCER),
    SET_BUDGET(40, SetBudgetCommand::read, BUDGETS, ANY),
    FREEZE(41, FreezeCommand::read, STAMPS, SEQUENCER),
    OFFER(42, OfferCommand::read, STAMPS, SEQUENCER),
    CHUNK(43, ChunkCommand::read, STAMPS, SEQUENCER),
    CHECK_SEQUENCES(44, CheckSequencesCommand::read, INVARIANTS, SEQUENCER),
    SET_CLUSTER_VERSION(45, SetClusterVersionCommand::read, INVARIANTS, ANY),
    NAMED_BARRIER(46, BarrierCommand::readNamed, LEADER_BLOCKS, SEQUENCER),
    RECORD_NODE(64, RecordNodeCommand::read, BASE, CATALOG),
    ASSIGN_SLOTS(65, AssignSlotsCommand::read, BASE, CATALOG),
    CREATE_SCHEMA(66, CreateSchemaCommand::read, BASE, CATALOG),
    DECIDE_TASK(68, DecideTaskCommand::read, BASE, CATALOG),
    COMPLETE_TASK(69, CompleteTaskCommand::read, BASE, CATALOG),
    CREATE_USER(70, CreateUserCommand::read, BASE, CATALOG, LARGE),
    ALTER_USER(71, AlterUserCommand::read, BASE, CATALOG, LARGE),
    DROP_USER(72, DropUserCommand::read, BASE, CATALOG, LARGE),
    GRANT_ON_SCHEMA(73, GrantOnSchemaCommand::read, BASE, CATALOG, LARGE),
    DECIDE_TASK_MORE(74, DecideTaskCommand::readWithOwners, BASE, CATALOG),
    GRANT_ON_SCHEMAS(75, GrantOnSchemasCommand::read, BASE, CATALOG, LARGE),
    DECIDE_TASK_GRANT(76, DecideTaskCommand::readWithGrants, BASE, CATALOG),
    BEGIN_TASK(77, BeginTaskCommand::read, BASE, CATALOG, LARGE),
    ADMIT_NODE(78, AdmitNodeCommand::read, MEMBERS, CATALOG),
    REMOVE_NODE(79, RemoveNodeCommand::read, MEMBERS, CATALOG),
    FORGET_NODE(80, ForgetNodeCommand::read, MEMBERS, CATALOG),
    SET_REPLICAS(81, SetReplicasCommand::read, MEMBERS, CATALOG),
    START_NODE(82, StartNodeCommand::read, MEMBERS, CATALOG),
    EXPECT_HOST(83, ExpectHostCommand::read, MEMBERS, CATALOG),
    SET_MONITOR(84, SetMonitorCommand::read, STAMPS, CATALOG, LARGE),
    BEGIN_MOVE(85, BeginMoveCommand::read, STAMPS, CATALOG),
    ADD_GROUP(86, AddGroupCommand::read, STAMPS, CATALOG),
    PLAN_GROUPS(87, PlanGroupsCommand::read, STAMPS, CATALOG),
    SET_GROUPS(88, SetGroupsCommand::read, STAMPS, CATALOG),
    SET_LEADER_ZONE(89, SetLeaderZoneCommand::read, STAMPS, CATALOG),
    SPLIT(90, SplitCommand::read, INVARIANTS, CATALOG);

    enum Trait {
        /** See {@link Command#isLarge}. */
        LARGE,
        /** See {@link Command#mayRewind}. */
        REWINDS
    }

    private static final @Nullable CommandTag[] BY_NUMBER = new CommandTag[256];

    static {
        for (CommandTag tag : values()) {
            if (BY_NUMBER[tag.number] != null) {
                throw new IllegalStateException("two commands have tag " + tag.number);
            }
            BY_NUMBER[tag.number] = tag;
        }
    }

    final Feature feature;
    final GroupKind groupKind;
    final boolean isLarge;
    final boolean mayRewind;
    private final int number;

    @SuppressWarnings("ImmutableEnumChecker") // references to static methods
    private final Function<ByteReader, Command> reader;

    CommandTag(
            int number,
            Function<ByteReader, Command> reader,
            Feature feature,
            GroupKind groupKind,
            Trait... traits) {
        this.number = number;
        this.reader = reader;
        this.feature = feature;
        this.groupKind = groupKind;
        this.isLarge = List.of(traits).contains(LARGE);
        this.mayRewind = List.of(traits).contains(REWINDS);
    }

    /** The tag with this unsigned byte; null if this version has none. */
    static @Nullable CommandTag of(int number) {
        return BY_NUMBER[number];
    }

    int number() {
        return number;
    }

    Command read(ByteReader in) {
        return reader.apply(in);
    }
}
