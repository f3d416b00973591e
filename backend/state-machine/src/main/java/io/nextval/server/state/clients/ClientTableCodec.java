package io.nextval.server.state.clients;

import io.nextval.server.state.snapshot.AnswerCodec;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.StateLimits;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.UUID;

/** The clients of a snapshot and their answers, see {@link SnapshotFormat}. */
public final class ClientTableCodec {
    private final ByteReader in;
    private final ClientTable clients;

    private ClientTableCodec(ByteReader in, ClientTable clients) {
        this.in = in;
        this.clients = clients;
    }

    /** Estimates the encoded size in bytes. */
    public static long guess(ClientTable clients) {
        return 48L * clients.size() + 24L * clients.recordedAnswers();
    }

    public static void write(ByteWriter out, ClientTable clients) {
        out.writeUnsigned(clients.registrations());
        out.writeUnsigned(clients.size());
        ClientRecord client = clients.oldest();
        while (client != null) {
            out.writeUnsigned(client.registration);
            out.writeUuid(client.clientId);
            out.writeUnsigned(client.lastSeenMillis);
            out.writeUnsigned(client.answeredBelow);
            out.writeUnsigned(client.refusedUpTo);
            AnswerWindow answers = client.answers;
            out.writeUnsigned(answers.size());
            for (int i = 0; i < answers.size(); i++) {
                out.writeUnsigned(answers.callAt(i));
                AnswerCodec.write(out, answers.answerAt(i));
            }
            client = client.newer;
        }
    }

    public static void read(ByteReader in, ClientTable clients, long logTimeMillis) {
        ClientTableCodec reader = new ClientTableCodec(in, clients);
        clients.setRegistrations(in.readUpTo(Long.MAX_VALUE, "registration count"));
        int count = in.readCount(StateLimits.CLIENTS_PER_GROUP_MAX, 21, "client count");
        long seenBefore = 0;
        for (int i = 0; i < count; i++) {
            seenBefore = reader.readClient(seenBefore, logTimeMillis);
        }
    }

    private long readClient(long seenBefore, long logTimeMillis) {
        long registration = in.readUpTo(Long.MAX_VALUE, "registration");
        in.require(
                SecretNumber.is(registration) && clients.registrations() > 0,
                "registration " + registration + " was never issued");
        UUID clientId = in.readUuid("client id");
        in.require(SecretNumber.isKeptId(clientId), "a client with an invalid user id");
        long lastSeen = in.readUpTo(logTimeMillis, "last seen");
        String what = "client " + registration;
        in.require(lastSeen >= seenBefore, what + " is out of order");
        UserShare share = clients.share(SecretNumber.userOf(clientId));
        ClientRecord client = new ClientRecord(registration, clientId, share, lastSeen);
        client.answeredBelow = in.readUpTo(Long.MAX_VALUE, "answered below");
        in.require(client.answeredBelow >= 1, what + " acknowledged calls below 1,");
        client.refusedUpTo = in.readUpTo(Long.MAX_VALUE, "refused up to");
        in.require(clients.add(client), what + " has the number or the id of another,");
        readAnswers(client);
        return lastSeen;
    }

    private void readAnswers(ClientRecord client) {
        int count = in.readCount(StateLimits.ANSWERS_PER_CLIENT_MAX, 3, "answer count");
        in.require(
                clients.recordedAnswers() <= StateLimits.ANSWERS_PER_GROUP_MAX - count,
                "too many answers of all clients");
        long before = client.answeredBelow - 1;
        for (int i = 0; i < count; i++) {
            long call = in.readUpTo(Long.MAX_VALUE, "call");
            if (call <= before) {
                throw in.fail(
                        "call "
                                + call
                                + " of client "
                                + client.registration
                                + " is acknowledged or out of order");
            }
            clients.record(client, call, AnswerCodec.read(in));
            before = call;
        }
    }
}
