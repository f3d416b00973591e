package io.nextval.server.instruments;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The list of clients has a limit, which one user cannot use up. */
@Timeout(30)
class ClientActivityTest {
    @Test
    void oneUsersApplicationNamesCannotFillTheList() {
        ClientActivity activity = new ClientActivity();
        for (int i = 0; i < 3_000; i++) {
            activity.connect("jdbc", "bert", "job " + i, "10.0.0.1:5").call();
        }
        ClientActivity.Counts anna = activity.connect("jdbc", "anna", "billing", "10.0.0.2:5");
        anna.call();
        anna.call();
        activity.sample();

        assertThat(activity.rates())
                .extracting(rate -> rate.client().application())
                .contains("(others)", "billing");
    }
}
