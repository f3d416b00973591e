package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Members.Group;
import io.nextval.sql.model.QualifiedName;

import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a cluster may give the databases their ranges. Another cluster would give ranges
 * whose ids the right one still issues to programs. Its successor is marked and above every range,
 * because a restore or a reconcile has put it there. One thread.
 *
 * @param findings receives the reason for a refusal, and each failure
 */
record ClusterCheck(Cluster cluster, Members members, Set<String> findings) {
    /** A sequence that the user may not read proves nothing, so another must show the successor. */
    boolean passes() {
        if (hasIssuedAny()) {
            return true;
        }
        boolean isConfirmed = false;
        boolean isInDoubt = false;
        for (Map.Entry<QualifiedName, Group> group : members.groups().entrySet()) {
            QualifiedName name = group.getKey();
            for (Member member : group.getValue().members()) {
                RangeRecord record = RangeRecord.of(member.sequence().comment());
                if (record == null || record.databaseOid() != member.site().oid()) {
                    continue;
                }
                try {
                    if (!cluster.read(name, cluster.mark(name)).isPast(record)) {
                        findings.add(
                                "%s has its range from the cluster %s, and this is %s; correct the URL. If this cluster replaces that one, first restore its backup with the id file, or run nextval reconcile if it has none"
                                        .formatted(member, record.cluster(), cluster.id()));
                        return false;
                    }
                    isConfirmed = true;
                } catch (SQLException e) {
                    findings.add(Cluster.failure(name, e));
                    if (Cluster.isOutage(e)) {
                        return false;
                    }
                    isInDoubt = true;
                }
            }
        }
        return isConfirmed || !isInDoubt;
    }

    private boolean hasIssuedAny() {
        try {
            String id = cluster.id();
            return members.groups().values().stream()
                    .flatMap(group -> group.members().stream())
                    .map(member -> RangeRecord.of(member.sequence().comment()))
                    .anyMatch(record -> record != null && record.cluster().equals(id));
        } catch (SQLException e) {
            return false;
        }
    }
}
