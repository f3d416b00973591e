package io.nextval.server.consensus.raft;

import io.nextval.server.command.Command;
import io.nextval.server.command.LaterCommand;
import io.nextval.server.command.Replicas;
import io.nextval.server.command.SetBudget;
import io.nextval.server.command.Task;
import io.nextval.server.state.GroupState;

import org.jspecify.annotations.Nullable;

/**
 * The kinds of commands that came after the first release. A node that does not know one would end
 * itself on such an entry of the log, so the first of a kind is written only when all members have
 * said that they read it.
 */
public enum FeatureGate {
    /** What applications ask for their database. */
    DATABASES("reads databases?"),

    /** What changes the members of the cluster, and what came with it. */
    MEMBERS("reads members?"),

    /** Numbers by key, who drew which number, and the options of sequences that came with them. */
    KEYS("reads keys?"),

    /** What creates several sequences at once. */
    CREATIONS("reads creations?"),

    /** An explicit {@code SET REPLICAS 3}, which differs from the default. */
    REPLICAS("reads replicas?"),

    /** What sets a group's memory budget. */
    BUDGETS("reads budgets?"),

    /** Entries with the wall-clock time, and every {@link LaterCommand}. */
    STAMPS("reads stamps?");

    /** No name of a node, so that an older one, which takes it for a name, knows none of it. */
    private final String question;

    FeatureGate(String question) {
        this.question = question;
    }

    String question() {
        return question;
    }

    /** The kind of the command; null if every version reads it. */
    public static @Nullable FeatureGate of(Command command) {
        Command asked = command instanceof Command.As as ? as.command() : command;
        if (isOfKeys(asked instanceof Command.ForDatabase of ? of.command() : asked)) {
            return KEYS;
        }
        if (asked instanceof LaterCommand) {
            return STAMPS;
        } else if (asked instanceof SetBudget) {
            return BUDGETS;
        } else if (asked instanceof Command.ForDatabase || asked instanceof Command.UseSequence) {
            return DATABASES;
        } else if (asked instanceof Command.BeginTask begin
                && begin.task() instanceof Task.CreateSequences) {
            return CREATIONS; // not its steps: all were asked before, and one may be dead by now
        } else if (asked instanceof Command.SetReplicas set
                && set.replicas() == Replicas.EXPLICIT_THREE) {
            return REPLICAS;
        }
        return asked instanceof Command.AdmitNode
                        || asked instanceof Command.RemoveNode
                        || asked instanceof Command.ForgetNode
                        || asked instanceof Command.SetReplicas
                        || asked instanceof Command.ExpectHost
                        || asked instanceof Command.StartNode
                        || asked instanceof Command.RememberDrops
                ? MEMBERS
                : null;
    }

    private static boolean isOfKeys(Command asked) {
        if (asked instanceof Command.NumberFor
                || asked instanceof Command.AddKeys
                || asked instanceof Command.EndNumbers
                || asked instanceof Command.ForgetNumbers) {
            return true;
        }
        return asked instanceof Command.CreateSequence create
                ? create.definition().hasLaterOption()
                : asked instanceof Command.AlterSequence alter && alter.options().hasLaterOption();
    }

    /**
     * Whether the state tells that the group's log had one, so that all members read it. It must
     * tell while clients may repeat theirs: they would take a no for the first answer.
     */
    boolean isIn(GroupState state) {
        return switch (this) {
            case DATABASES -> state.knowsDatabases();
            case MEMBERS -> state.knowsMembers();
            case KEYS -> state.knowsKeys();
            case CREATIONS -> state.knowsCreations();
            // These came with one version, and the budget is set without any statement.
            case REPLICAS ->
                    state.replicasSetting() == Replicas.EXPLICIT_THREE || BUDGETS.isIn(state);
            case BUDGETS -> state.memory().budget().isSet();
            case STAMPS -> state.stamped() || BUDGETS.isIn(state);
        };
    }
}
