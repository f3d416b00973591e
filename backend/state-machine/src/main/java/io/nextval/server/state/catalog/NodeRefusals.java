package io.nextval.server.state.catalog;

import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;

/** The refusals of commands on nodes, with hints that tell the operator what to do. */
final class NodeRefusals {

    private NodeRefusals() {}

    static Answer tooMany() {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "too many nodes: the limit is " + StateLimits.NODES_MAX,
                "",
                "Remove nodes that are not needed.");
    }

    static Answer otherIncarnation(String id) {
        return Refusals.rejected(
                SqlState.WRONG_DATA_DIRECTORY,
                "node \"" + id + "\" is still a member of the cluster with another data folder",
                "",
                "If that folder is lost, run "
                        + removal(id)
                        + " and then let the node join with an empty one. If it is not, choose"
                        + " another id.");
    }

    static Answer removed(String id) {
        return Refusals.rejected(
                SqlState.WRONG_DATA_DIRECTORY,
                "node \""
                        + id
                        + "\" was removed from the cluster, so its data folder can not be"
                        + " used any more",
                "",
                "It can join anew with an empty data folder.");
    }

    static Answer olderDirectory(String id, long starts, long known) {
        return Refusals.rejected(
                SqlState.WRONG_DATA_DIRECTORY,
                "the data folder of node \"" + id + "\" is a copy or was restored",
                "It counts " + starts + " starts, and the cluster knows of " + known + ".",
                "Use the original folder. If it is lost, run "
                        + removal(id)
                        + " and then let the node join with an empty one.");
    }

    static Answer unknown(String id) {
        return Refusals.rejected(
                SqlState.UNDEFINED_OBJECT,
                "node \"" + id + "\" is not in the cluster",
                "",
                "SHOW NODES lists those that are.");
    }

    static Answer onlyOne(String id) {
        return Refusals.rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "node \"" + id + "\" is the only one of the cluster",
                "",
                "Let another node join first.");
    }

    static Answer otherIsLeaving(String id, String leaving) {
        return Refusals.rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "node \"" + id + "\" can not be removed while node \"" + leaving + "\" is leaving",
                "",
                "Try again when SHOW NODES does not list \"" + leaving + "\" any more.");
    }

    static Answer badReplicas(int number) {
        return Refusals.rejected(
                SqlState.INVALID_PARAMETER_VALUE,
                "a group can have 3, 5 or 7 replicas, not " + number,
                "",
                "");
    }

    private static String removal(String id) {
        return "ALTER CLUSTER REMOVE NODE " + Identifier.quoteIfNeeded(id);
    }
}
