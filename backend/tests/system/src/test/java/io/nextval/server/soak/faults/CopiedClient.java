package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.ClientImage;
import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.workloads.FaultSequences;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;

/**
 * Copies the sessions of an idle client, as a snapshot of its JVM does, and lets all copies draw.
 * Before that, the client has registered a session that it has not used, or has lost its connection
 * among the calls of several threads, which leaves it with sessions in different states.
 */
final class CopiedClient {
    private static final int IMAGES_MIN = 3;
    private static final int COPIES = 8;
    private static final int DRAWS_BEFORE = 4;

    private final Testbed bed;
    private final Random random;
    private volatile boolean stopped;

    private CopiedClient(Testbed bed, long seed) {
        this.bed = bed;
        this.random = new Random(seed);
    }

    static Optional<Injection> inject(Testbed bed, Random random) {
        CopiedClient fault = new CopiedClient(bed, random.nextLong());
        Future<String> copies = Patience.inBackground(fault::repeat);
        return Optional.of(
                new Injection(
                        "no node",
                        () -> fault.stopped = true,
                        () -> Optional.of(Patience.result(copies))));
    }

    /** Takes images until the repair. Returns the evidence. */
    private String repeat() throws SQLException, ReflectiveOperationException {
        int images = 0;
        int sessions = 0;
        do {
            ClientImage image = imageOfAUsedClient(images % 2 == 0);
            drawFromCopies(image);
            images++;
            sessions += image.sessions();
        } while (!stopped || images < IMAGES_MIN);
        return "%d copies each of %d images with %d sessions drew"
                .formatted(COPIES, images, sessions);
    }

    private ClientImage imageOfAUsedClient(boolean spare)
            throws SQLException, ReflectiveOperationException {
        String url = bed.urlOfANewClient();
        try (Connection original = bed.connect(url)) {
            Draws.next(bed, original, FaultSequences.COPIED.get(0));
            if (spare) {
                ClientImage.addSpareSessions(original);
            } else {
                serveThreads(url);
            }
            return new ClientImage(original);
        }
    }

    private void serveThreads(String url) {
        List<Future<Boolean>> threads = new ArrayList<>();
        for (String sequence : FaultSequences.COPIED) {
            boolean cuts = threads.isEmpty();
            threads.add(Patience.inBackground(() -> work(url, sequence, cuts)));
        }
        threads.forEach(Patience::result);
    }

    private boolean work(String url, String sequence, boolean cuts)
            throws SQLException, ReflectiveOperationException {
        try (Connection connection = bed.connect(url)) {
            for (int i = 0; i < DRAWS_BEFORE; i++) {
                Draws.next(bed, connection, sequence);
                if (cuts && i == 0) {
                    ClientImage.cutSockets(connection);
                }
            }
        }
        return true;
    }

    /** The copies start one after the other, or all at once. */
    private void drawFromCopies(ClientImage image) {
        boolean inTurn = random.nextBoolean();
        List<Future<Long>> copies = new ArrayList<>();
        for (int i = 0; i < COPIES; i++) {
            copies.add(Patience.inBackground(() -> drawFromACopy(image)));
            if (inTurn) {
                copies.forEach(Patience::result);
            }
        }
        copies.forEach(Patience::result);
    }

    private long drawFromACopy(ClientImage image)
            throws SQLException, ReflectiveOperationException {
        try (Connection copy = bed.connect(bed.urlOfANewClient())) {
            image.restoreInto(copy);
            return Draws.next(bed, copy, FaultSequences.COPIED.get(0));
        }
    }
}
