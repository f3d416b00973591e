package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.LongStream;

/** Many callers at one address, as behind a NAT, each with a connection of its own. */
@Timeout(120)
@Tag("thorough")
final class ManyCallersIT {
    private static final int CALLERS = 600;
    private static final int ROUNDS = 3;

    @TempDir Path directory;

    @Test
    void everyCallerOfABurstGetsANumber() throws Exception {
        List<Socket> callers = new ArrayList<>();
        try (ApiNode node = new ApiNode(directory)) {
            node.sql(
                    "CREATE SEQUENCE ids",
                    "CREATE USER shop PASSWORD 'secret'",
                    "GRANT USAGE ON SEQUENCE ids TO shop");
            int port = node.node().httpAddress().port();
            for (int i = 0; i < CALLERS; i++) {
                callers.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            List<Long> numbers = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                for (Socket caller : callers) {
                    caller.getOutputStream().write(draw());
                }
                for (Socket caller : callers) {
                    numbers.add(number(caller));
                }
            }
            assertThat(numbers.stream().sorted())
                    .isEqualTo(LongStream.rangeClosed(1, CALLERS * ROUNDS).boxed().toList());
        } finally {
            for (Socket caller : callers) {
                caller.close();
            }
        }
    }

    private static byte[] draw() {
        byte[] login = "shop:secret".getBytes(StandardCharsets.US_ASCII);
        return ("POST /v1/sequences/ids/next HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Basic "
                        + Base64.getEncoder().encodeToString(login)
                        + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static long number(Socket caller) throws IOException {
        caller.setSoTimeout(Math.toIntExact(Timeouts.seconds(30) * 1_000));
        BufferedReader in =
                new BufferedReader(
                        new InputStreamReader(caller.getInputStream(), StandardCharsets.UTF_8));
        List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
        String body = in.readLine();
        assertThat(head).as(body).startsWith("HTTP/1.1 200 OK");
        return Long.parseLong(body);
    }
}
