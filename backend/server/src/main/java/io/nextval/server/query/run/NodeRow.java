package io.nextval.server.query.run;

import io.nextval.server.state.view.KnownNode;

/**
 * A node of the cluster, as the answering node sees it.
 *
 * @param behind how many entries it lacks of the group in which it lacks most, -1 if that is not
 *     known
 */
public record NodeRow(KnownNode known, long behind) {}
