package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

class FreePortsTest {
    /** Two random choices of this size have eleven ports in common on average. */
    private static final int PORTS = 500;

    @Test
    void anotherJvmGetsOtherPorts() {
        List<Integer> own = FreePorts.next(PORTS);
        List<Integer> others = new CopyOnWriteArrayList<>();
        try (ClientProcess jvm =
                new ClientProcess(
                        OtherJvm.class.getName(),
                        List.of(),
                        line -> others.add(Integer.valueOf(line)))) {
            assertThat(jvm.end()).isZero();
        }
        assertThat(others).hasSize(PORTS).doesNotHaveDuplicates().doesNotContainAnyElementsOf(own);
    }

    static final class OtherJvm {
        private OtherJvm() {}

        public static void main(String[] args) {
            FreePorts.next(PORTS).forEach(System.out::println);
        }
    }
}
