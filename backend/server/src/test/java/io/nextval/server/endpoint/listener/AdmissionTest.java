package io.nextval.server.endpoint.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.ServerLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** The counts of connections, up to each limit and one further. */
@Timeout(60)
class AdmissionTest {
    private final Admission admission = new Admission();
    private final List<Admission.Place> places = new ArrayList<>();

    private Admission.Place enter(String host) {
        Admission.Place place = admission.enter(host);
        places.add(place);
        return place;
    }

    private void assertAdmitted(Admission.Place place) {
        assertThat(place.verdict()).isEqualTo(Admission.Verdict.ADMITTED);
        assertThat(place.refusal()).isNull();
    }

    private void assertRefused(Admission.Place place, String words) {
        assertThat(place.verdict()).isEqualTo(Admission.Verdict.REFUSED);
        assertThat(place.refusal()).contains(words);
    }

    @Test
    void limitsTheLoginsOfAnAddress() {
        for (int i = 0; i < ServerLimits.LOGINS_PER_ADDRESS.value(); i++) {
            assertAdmitted(enter("a"));
        }
        assertRefused(enter("a"), "connections from a");
        assertAdmitted(enter("b"));
        places.get(0).loggedIn();
        assertAdmitted(enter("a"));
        assertRefused(enter("a"), "connections from a");
        places.get(1).leave();
        places.get(1).leave();
        assertAdmitted(enter("a"));
        assertRefused(enter("a"), "connections from a");
    }

    @Test
    void limitsTheLoginsOfAllAddresses() {
        for (int i = 0; i < ServerLimits.LOGINS.value(); i++) {
            assertAdmitted(enter("host" + i));
        }
        assertRefused(enter("late"), "1000 connections are waiting to log in");
        places.get(0).leave();
        assertAdmitted(enter("late"));
    }

    @Test
    void limitsTheConnections() {
        for (int i = 0; i < HeapPlan.OF_JVM.connections(); i++) {
            Admission.Place place = enter("a");
            assertAdmitted(place);
            place.loggedIn();
        }
        assertRefused(enter("a"), "this node has 10000 connections, which is its limit");
        places.get(0).leave();
        assertAdmitted(enter("a"));
    }

    @Test
    void closesWithoutAWordWhenTooManyAreBeingRefused() {
        for (int i = 0; i < ServerLimits.LOGINS_PER_ADDRESS.value(); i++) {
            enter("a");
        }
        for (int i = 0; i < ServerLimits.REFUSALS.value(); i++) {
            assertRefused(enter("a"), "are waiting to log in");
        }
        assertThat(enter("a").verdict()).isEqualTo(Admission.Verdict.CLOSED);
        places.get(ServerLimits.LOGINS_PER_ADDRESS.asInt()).leave();
        assertRefused(enter("a"), "are waiting to log in");
    }

    /** One machine can have every address of such a network. */
    @Test
    void countsAnIpv6NetworkAsOneAddress() {
        for (int i = 1; i <= ServerLimits.LOGINS_PER_ADDRESS.value(); i++) {
            assertAdmitted(enterFrom("2001:db8:0:7::" + Integer.toHexString(i)));
        }
        assertRefused(
                enterFrom("2001:db8:0:7:ffff:ffff:ffff:ffff"),
                "connections from 2001:db8:0:7::/64 are waiting to log in");
        assertAdmitted(enterFrom("2001:db8:0:8::1"));
        assertAdmitted(enterFrom("10.0.0.1"));
        assertThat(admission.loginsOf("10.0.0.1")).isEqualTo(1);
    }

    private Admission.Place enterFrom(String address) {
        return enter(ClientAddresses.network(new InetSocketAddress(address, 5)));
    }
}
