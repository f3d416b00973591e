package io.nextval.server.command;

/** Has a method for every command, so the compiler checks that the state machine applies all. */
public interface CommandHandler<R> {
    R apply(AddKeysCommand command);

    R apply(AdmitNodeCommand command);

    R apply(AdoptSlotsCommand command);

    R apply(AdvanceCommand command);

    R apply(AlterSequenceCommand command);

    R apply(AlterUserCommand command);

    R apply(AsUserCommand command);

    R apply(AssignSlotsCommand command);

    R apply(BarrierCommand command);

    R apply(BeginTaskCommand command);

    R apply(CommentSequenceCommand command);

    R apply(CompleteTaskCommand command);

    R apply(CreateSchemaCommand command);

    R apply(CreateSequenceCommand command);

    R apply(CreateStepCommand command);

    R apply(CreateUserCommand command);

    R apply(DecideTaskCommand command);

    R apply(DropSequenceCommand command);

    R apply(DropUserCommand command);

    R apply(EndNumbersCommand command);

    R apply(EndDocumentsCommand command);

    R apply(ExpectHostCommand command);

    R apply(FinishTaskCommand command);

    R apply(ForDatabaseCommand command);

    R apply(ForgetNodeCommand command);

    R apply(ForgetNumbersCommand command);

    R apply(GrantOnSchemaCommand command);

    R apply(GrantOnSchemasCommand command);

    R apply(GrantOnSequenceCommand command);

    R apply(NextCommand command);

    R apply(NextByNameCommand command);

    R apply(NumberForCommand command);

    R apply(PrepareTaskCommand command);

    R apply(RecordNodeCommand command);

    R apply(RegisterClientCommand command);

    R apply(RememberDropsCommand command);

    R apply(CheckSequencesCommand command);

    R apply(SetClusterVersionCommand command);

    R apply(RemoveNodeCommand command);

    R apply(ReserveCommand command);

    R apply(RestoreAccountsCommand command);

    R apply(SetBudgetCommand command);

    R apply(SetMonitorCommand command);

    R apply(SetQuotaCommand command);

    R apply(OnCounterCommand command);

    R apply(CounterKeyCommand command);

    R apply(AlterCountersCommand command);

    R apply(AdvanceCountersCommand command);

    R apply(SetReplicasCommand command);

    R apply(SetSequenceOwnerCommand command);

    R apply(SetValueCommand command);

    R apply(StartNodeCommand command);

    R apply(UseSequenceCommand command);

    R apply(SetLeaderZoneCommand command);

    R apply(SetGroupsCommand command);

    R apply(PlanGroupsCommand command);

    R apply(SplitCommand command);

    R apply(AddGroupCommand command);

    R apply(BeginMoveCommand command);

    R apply(ChunkCommand command);

    R apply(OfferCommand command);

    R apply(FreezeCommand command);
}
