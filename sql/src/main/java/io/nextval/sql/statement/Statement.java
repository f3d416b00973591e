package io.nextval.sql.statement;

/**
 * One parsed SQL statement. Made by {@code Parser.parse}; immutable, thread-safe.
 *
 * <p>{@link #toSql} gives the canonical text: it parses back to an equal statement.
 */
public sealed interface Statement
        permits AccountCall,
                AddAccounts,
                AddHost,
                AddKeys,
                AddOptimizer,
                AdvanceCounters,
                AlterCounters,
                AlterSequence,
                AlterSequenceOwner,
                AlterUser,
                CommentOnSequence,
                CounterCall,
                CreateSchema,
                CreateSequence,
                CreateUser,
                DropSchema,
                DropSequence,
                DropUser,
                Explain,
                ForDatabase,
                ForwardSetval,
                Grant,
                GrantMonitor,
                Query,
                RemoveNode,
                RenameSequence,
                Select,
                Session,
                SetConfig,
                AlterSequenceQuota,
                SetGroups,
                SetLeaderZone,
                SetReplicas,
                Show,
                ShowCounters,
                ShowKeys,
                ShowVariable,
                UseSequence {

    /**
     * Returns the canonical text of this statement, without a trailing semicolon. For a statement
     * about a user it contains any specified password, so it must not be shown.
     */
    default String toSql() {
        return StatementText.of(this);
    }
}
