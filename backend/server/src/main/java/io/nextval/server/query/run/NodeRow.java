package io.nextval.server.query.run;

import io.nextval.server.state.view.KnownNode;

/**
 * A node of the cluster, as the answering node sees it.
 *
 * @param behind its greatest lag in any group, in entries; -1 if unknown
 */
public record NodeRow(KnownNode known, long behind) {}
