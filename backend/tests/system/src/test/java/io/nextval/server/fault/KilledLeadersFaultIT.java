package io.nextval.server.fault;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Accounts, DDL, batches, an ordered sequence and statements about several groups run side by side,
 * while the leaders of their groups are killed again and again.
 */
@Timeout(400)
@Tag("thorough")
class KilledLeadersFaultIT {
    private static final int CATALOG = 0;
    private static final int SEQUENCER_GROUPS = 3;
    private static final int ROUNDS_BETWEEN_KILLS = 40;

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void eachStatementTakesEffectOnceAndCompletely() throws Exception {
        TestCluster cluster = clusters.start(3);
        String url = cluster.url();
        Rounds rounds = new Rounds(cluster);
        AccountRounds accounts = new AccountRounds(url);
        OrderedRounds ordered = new OrderedRounds(cluster);
        accounts.start(rounds);
        ordered.start(rounds);
        CreationRounds.start(rounds, url);
        DdlRounds.start(rounds, url);
        TaskRounds.start(rounds, url);

        int ofAccounts = cluster.groupOf(AccountRounds.SEQUENCE);
        for (int group = 1; group <= SEQUENCER_GROUPS; group++) {
            rounds.killLeaderAfter(ROUNDS_BETWEEN_KILLS, CATALOG);
            rounds.killLeaderAfter(ROUNDS_BETWEEN_KILLS, group);
            if (group != ofAccounts) {
                rounds.killLeaderAfter(ROUNDS_BETWEEN_KILLS, ofAccounts);
            }
        }
        rounds.end();

        accounts.assertComplete();
        ordered.assertHeld(rounds.kills());
    }
}
