package io.nextval.client.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.settings.Assurance;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** Clients that verify servers differently share the blocks of a sequence. */
@Timeout(60)
class TrustTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);

    private final ScriptedSequence sequence = ScriptedSequence.ascending(100);
    private final ScriptedUser checked = user(Assurance.CHECKED, "key");
    private final ScriptedUser encrypted = user(Assurance.ENCRYPTED, "key of somebody in between");
    private final ScriptedUser plain = user(Assurance.NONE, "open");

    private ScriptedUser user(Assurance assurance, String key) {
        return new ScriptedUser(sequence, assurance, key);
    }

    private static long next(ScriptedUser user) throws ClientException {
        return user.blocks().next(Deadline.after(SECONDS_20));
    }

    @Test
    void clientsShareBlocksButTakeNoValueWithWeakerVerification() throws Exception {
        long last = 0;
        for (int i = 0; i < 10_000; i++) {
            long first = next(plain);
            long second = next(checked);
            long third = next(encrypted);
            assertThat(first).isGreaterThan(last);
            assertThat(second).isGreaterThan(first);
            assertThat(third).isGreaterThan(second);
            assertThat(checked.wasGiven(second)).isTrue();
            assertThat(plain.wasGiven(third)).isFalse();
            last = third;
        }
        assertThat(last).as("few are thrown away").isLessThan(31_000);
        assertThat(plain.reservations() + encrypted.reservations())
                .as("weaker clients let the strictest one reserve")
                .isLessThan(10);
    }

    @Test
    void aStricterClientDiscardsTheBlockOfAWeakerOne() throws Exception {
        assertThat(next(plain)).isEqualTo(1);
        assertThat(next(checked)).isEqualTo(101);
        assertThat(next(plain)).isEqualTo(102);
        assertThat(next(encrypted)).isEqualTo(103);
    }

    @Test
    void aWeakerClientReservesForItselfWhenTheStricterOneCannot() throws Exception {
        next(checked);
        next(plain);
        checked.revoke();
        long last = 0;
        for (int i = 0; i < 1_000; i++) {
            long value = next(plain);
            assertThat(value).isGreaterThan(last);
            last = value;
        }
        assertThat(plain.wasGiven(last)).isTrue();
    }

    @Test
    void clientsThatVerifiedDifferentKeysNeverShareValues() throws Exception {
        ScriptedUser other = user(Assurance.CHECKED, "another key");
        long last = 0;
        for (int i = 0; i < 100; i++) {
            long mine = next(checked);
            long others = next(other);
            assertThat(checked.wasGiven(mine)).isTrue();
            assertThat(other.wasGiven(others)).isTrue();
            assertThat(mine).isGreaterThan(last);
            assertThat(others).isGreaterThan(mine);
            last = others;
        }
    }
}
