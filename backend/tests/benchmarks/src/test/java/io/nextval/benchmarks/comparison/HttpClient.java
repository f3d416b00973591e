package io.nextval.benchmarks.comparison;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.net.SocketFactory;

/**
 * A minimal HTTP/1.1 client on one blocking socket, which costs about as much as pgjdbc does. The
 * JDK's client would take more processor time than the node that it measures.
 */
final class HttpClient implements Client {
    private static final String LENGTH = "content-length:";
    private static final Pattern NEXT_PAGE = Pattern.compile("\"next\":\"([^\"]+)\"");
    private static final int TIMEOUT_MILLIS = 30_000;

    private final Socket socket;
    private final BufferedReader in;
    private final String headers;

    HttpClient(int port, Optional<Credentials> credentials) throws IOException {
        socket =
                credentials
                        .map(Credentials::sockets)
                        .orElseGet(SocketFactory::getDefault)
                        .createSocket("127.0.0.1", port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        headers =
                " HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                        + credentials.map(Credentials::httpHeader).orElse("")
                        + "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: ";
    }

    @Override
    public Call prepare(Operation operation) {
        String[] parts = Operation.split(operation.http());
        return values -> send(Operation.fill(parts, "", values));
    }

    /** Returns the lines of the response, and those of the further pages of a list. */
    List<String> send(String request) throws IOException {
        String body = exchange(request);
        List<String> lines = new ArrayList<>(List.of(body.split("\n", 0)));
        if (request.startsWith("GET")) {
            Matcher next = NEXT_PAGE.matcher(body);
            if (next.find()) {
                lines.addAll(send("GET " + next.group(1)));
            }
        }
        return lines;
    }

    private String exchange(String request) throws IOException {
        String[] words = request.split(" ", 3);
        String form = words.length > 2 ? words[2] : "";
        String message = words[0] + " " + words[1] + headers + form.length() + "\r\n\r\n" + form;
        socket.getOutputStream().write(message.getBytes(US_ASCII));
        String status = line();
        int length = 0;
        for (String header = line(); !header.isEmpty(); header = line()) {
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                length = Integer.parseInt(header.substring(LENGTH.length()).strip());
            }
        }
        char[] body = new char[length];
        for (int done = 0; done < length; ) {
            int count = in.read(body, done, length - done);
            if (count < 0) {
                throw new EOFException("the node has closed the connection within a response");
            }
            done += count;
        }
        if (!status.startsWith("HTTP/1.1 2")) {
            throw new IOException(request + " got " + status + ": " + new String(body));
        }
        return new String(body);
    }

    private String line() throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new EOFException("the node has closed the connection");
        }
        return line;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
