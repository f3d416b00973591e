package io.nextval.server.auditreport;

/**
 * Who has made a report, with which program, and from which cluster.
 *
 * @param cluster its id, and its address if that is known
 * @param user empty if the user has not logged in
 * @param program such as "nextval 0.5.0"
 */
public record ReportOrigin(String cluster, String user, String program) {
    String describe() {
        return "Cluster: "
                + cluster
                + ". User: "
                + (user.isEmpty() ? "not logged in" : user)
                + ". Made by "
                + program
                + ".";
    }
}
