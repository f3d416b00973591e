package io.nextval.server.endpoint.gateway;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.ClientException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class UserQuotaTest {
    private static final int LIMIT = 4;

    private final UserQuota quota = new UserQuota();

    @Test
    void aUserWithManyPasswordsLeavesPlacesForOthers() throws ClientException {
        quota.take(1, LIMIT);
        quota.take(1, LIMIT);
        assertThatThrownBy(() -> quota.take(1, LIMIT)).hasMessageContaining("counts 2 times");

        quota.take(2, LIMIT);
        Runnable leave = quota.take(3, LIMIT);
        assertThatThrownBy(() -> quota.take(4, LIMIT)).hasMessageContaining("its limit is 4");

        leave.run();
        quota.take(4, LIMIT);
    }
}
