package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/**
 * The first byte of each command in a log entry, with the method that reads the rest. A number is
 * never reused; 1 and 67 are retired. A command that has gained fields has one tag for each layout.
 */
public enum CommandTag {
    NEXT(2, NextCommand::read),
    NEXT_BY_NAME(3, NextByNameCommand::read),
    CREATE_SEQUENCE(4, CreateSequenceCommand::read),
    DROP_SEQUENCE(5, DropSequenceCommand::read),
    CREATE_SEQUENCE_IN(6, CreateSequenceCommand::readInSchema),
    ALTER_SEQUENCE(7, AlterSequenceCommand::read),
    SET_VALUE(8, SetValueCommand::read),
    COMMENT_SEQUENCE(9, CommentSequenceCommand::read),
    AS(10, AsUserCommand::read),
    GRANT_ON_SEQUENCE(11, GrantOnSequenceCommand::read),
    SET_SEQUENCE_OWNER(12, SetSequenceOwnerCommand::read),
    RESERVE(13, ReserveCommand::read),
    REGISTER_CLIENT(14, RegisterClientCommand::read),
    FOR_DATABASE(15, ForDatabaseCommand::read),
    USE_SEQUENCE(16, UseSequenceCommand::read),
    NUMBER_FOR(17, NumberForCommand::read),
    END_NUMBERS(18, EndNumbersCommand::read),
    FORGET_NUMBERS(19, ForgetNumbersCommand::read),
    ADD_KEYS(20, AddKeysCommand::read),
    ADVANCE(21, AdvanceCommand::read),
    ADD_ACCOUNTS(22, RestoreAccountsCommand::read),
    SET_QUOTA(23, SetQuotaCommand::read),
    ON_COUNTER(24, OnCounterCommand::read),
    COUNTER_KEY(25, CounterKeyCommand::read),
    ALTER_COUNTERS(26, AlterCountersCommand::read),
    ADVANCE_COUNTERS(27, AdvanceCountersCommand::read),
    END_DOCUMENTS(28, EndDocumentsCommand::read),
    ADOPT_SLOTS(32, AdoptSlotsCommand::read),
    BARRIER(33, BarrierCommand::read),
    PREPARE_TASK(34, PrepareTaskCommand::read),
    FINISH_TASK(35, FinishTaskCommand::read),
    PREPARE_TASK_AS(36, PrepareTaskCommand::readAsUser),
    PREPARE_TASK_GRANT(37, PrepareTaskCommand::readWithGrant),
    REMEMBER_DROPS(38, RememberDropsCommand::read),
    CREATE_STEP(39, CreateStepCommand::read),
    SET_BUDGET(40, SetBudgetCommand::read),
    FREEZE(41, FreezeCommand::read),
    OFFER(42, OfferCommand::read),
    CHUNK(43, ChunkCommand::read),
    CHECK_SEQUENCES(44, CheckSequencesCommand::read),
    SET_CLUSTER_VERSION(45, SetClusterVersionCommand::read),
    RECORD_NODE(64, RecordNodeCommand::read),
    ASSIGN_SLOTS(65, AssignSlotsCommand::read),
    CREATE_SCHEMA(66, CreateSchemaCommand::read),
    DECIDE_TASK(68, DecideTaskCommand::read),
    COMPLETE_TASK(69, CompleteTaskCommand::read),
    CREATE_USER(70, CreateUserCommand::read),
    ALTER_USER(71, AlterUserCommand::read),
    DROP_USER(72, DropUserCommand::read),
    GRANT_ON_SCHEMA(73, GrantOnSchemaCommand::read),
    DECIDE_TASK_MORE(74, DecideTaskCommand::readWithOwners),
    GRANT_ON_SCHEMAS(75, GrantOnSchemasCommand::read),
    DECIDE_TASK_GRANT(76, DecideTaskCommand::readWithGrants),
    BEGIN_TASK(77, BeginTaskCommand::read),
    ADMIT_NODE(78, AdmitNodeCommand::read),
    REMOVE_NODE(79, RemoveNodeCommand::read),
    FORGET_NODE(80, ForgetNodeCommand::read),
    SET_REPLICAS(81, SetReplicasCommand::read),
    START_NODE(82, StartNodeCommand::read),
    EXPECT_HOST(83, ExpectHostCommand::read),
    SET_MONITOR(84, SetMonitorCommand::read),
    BEGIN_MOVE(85, BeginMoveCommand::read),
    ADD_GROUP(86, AddGroupCommand::read),
    PLAN_GROUPS(87, PlanGroupsCommand::read),
    SET_GROUPS(88, SetGroupsCommand::read),
    SET_LEADER_ZONE(89, SetLeaderZoneCommand::read),
    SPLIT(90, SplitCommand::read);

    private static final @Nullable CommandTag[] BY_NUMBER = new CommandTag[256];

    static {
        for (CommandTag tag : values()) {
            if (BY_NUMBER[tag.number] != null) {
                throw new IllegalStateException("two commands have tag " + tag.number);
            }
            BY_NUMBER[tag.number] = tag;
        }
    }

    private final int number;

    @SuppressWarnings("ImmutableEnumChecker") // references to static methods
    private final Function<ByteReader, Command> reader;

    CommandTag(int number, Function<ByteReader, Command> reader) {
        this.number = number;
        this.reader = reader;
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
