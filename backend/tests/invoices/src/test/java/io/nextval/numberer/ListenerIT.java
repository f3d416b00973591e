package io.nextval.numberer;

import static io.nextval.numberer.Lab.CLUSTER;
import static io.nextval.numberer.Lab.LONG;
import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.meters;
import static io.nextval.numberer.Lab.number;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A listener makes progress when it is slow, hangs or throws. */
@Timeout(180)
final class ListenerIT {
    private static final int INVOICES = 100;
    private static final long SLOW_MILLIS = 100;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("listener");
    @RegisterExtension final Lab lab = new Lab();

    private final List<Object> told = new CopyOnWriteArrayList<>();

    @BeforeEach
    void create() throws SQLException {
        POSTGRES.execute(
                "DROP TABLE IF EXISTS invoice",
                "CREATE TABLE invoice (id int PRIMARY KEY, code text, " + Lab.KEY + ")",
                "INSERT INTO invoice SELECT generate_series(1, " + INVOICES + ")");
        cluster(SEQUENCE);
    }

    private DocumentNumberer startSlow() throws SQLException {
        return lab.start(
                lab.invoices(POSTGRES.url())
                        .searchInterval(Duration.ofSeconds(3))
                        .listener(
                                row -> {
                                    TimeUnit.MILLISECONDS.sleep(SLOW_MILLIS); // the work
                                    told.add(row.id());
                                }));
    }

    @Test
    void eachRunOfAShortJobContinuesWhereTheLastHasEnded() throws SQLException {
        for (int run = 0; run < 2; run++) {
            int before = told.size();
            try (DocumentNumberer job = startSlow()) {
                number(job, INVOICES);
                await().atMost(LONG).until(() -> told.size() > before);
            }
        }
        assertThat(told).doesNotHaveDuplicates();
        assertThat(rows(CLUSTER, "SELECT count(*) FROM nextval.numbers WHERE state = 'settled'"))
                .containsExactly(String.valueOf(told.size()));
    }

    @Test
    void threeInstancesAnnounceMostDocumentsOnce() throws SQLException {
        List<DocumentNumberer> instances = List.of(startSlow(), startSlow(), startSlow());
        awaitStates("settled|" + INVOICES);
        instances.forEach(DocumentNumberer::close);

        System.out.println(told.size() + " calls for " + INVOICES + " invoices");
        assertThat(Set.copyOf(told)).hasSize(INVOICES);
        assertThat(told).hasSizeLessThan(INVOICES * 2);
    }

    @Test
    void aCallThatHangsOrThrowsAnErrorHoldsUpNoOtherAndIsCounted() throws SQLException {
        CountDownLatch released = new CountDownLatch(1);
        lab.start(
                lab.invoices(POSTGRES.url())
                        .searchInterval(OFTEN)
                        .listener(
                                row -> {
                                    if (row.id().equals(2L)) {
                                        released.await();
                                    } else if (row.id().equals(3L) && released.getCount() > 0) {
                                        throw new StackOverflowError();
                                    }
                                }));
        awaitStates("open|2", "settled|" + (INVOICES - 2));
        assertThat(lab.awaitLogged("listener of invoice 2")).contains("has not returned");
        assertThat(lab.awaitLogged("listener of invoice 3"))
                .contains("StackOverflowError, at ", "(ListenerIT.java:");
        await().atMost(LONG).until(() -> meters().unannounced() == 2);

        released.countDown();
        awaitStates("settled|" + INVOICES);
        await().atMost(LONG).until(() -> meters().unannounced() == 0);
    }
}
