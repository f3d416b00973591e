package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.Threads;
import io.nextval.client.connection.ConnectAttempt;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Handshake;
import io.nextval.client.connection.Link;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Topology;
import io.nextval.wire.Welcome;

import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * What one node reports about itself and its cluster, for tools that examine a specific node. The
 * request blocks, and uses its own connection, which is closed after the response.
 *
 * @param welcome the node's identity
 * @param topology the cluster as this node sees it
 */
public record NodeInspection(Welcome welcome, Topology topology) {

    /**
     * Connects to one node, logs in, and requests the topology.
     *
     * @param address one of the addresses of the endpoint's host
     * @param settings the credentials, TLS settings and timeouts; their endpoints are not used
     * @throws IOException if the node does not answer in time
     * @throws ClientException 28xxx if it refuses the credentials
     */
    public static NodeInspection of(Endpoint endpoint, InetAddress address, ClientSettings settings)
            throws IOException, ClientException {
        long deadline =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.loginTimeoutMillis());
        Link link = open(endpoint, address, settings, deadline);
        try {
            Exchange exchange = new Exchange(link, new GetTopology(), Thread.currentThread());
            Deadline limit =
                    Deadline.after(TimeUnit.MILLISECONDS.toNanos(settings.answerTimeoutMillis()));
            if (link.start(exchange, limit)) {
                link.await(exchange, limit.nanos());
            }
            if (exchange.reply() instanceof Topology topology) {
                return new NodeInspection(link.welcome(), topology);
            }
            link.abandon(exchange);
            throw new IOException("did not return the cluster topology in time");
        } finally {
            link.close(new IOException("the inspection has finished"));
        }
    }

    /** Uses a timer, so that the timeout also covers a TLS handshake that arrives byte by byte. */
    private static Link open(
            Endpoint endpoint, InetAddress address, ClientSettings settings, long deadline)
            throws IOException, ClientException {
        ConnectAttempt attempt = new ConnectAttempt();
        Future<?> end = Threads.later(settings.loginTimeoutMillis(), attempt::giveUp);
        try {
            return Handshake.open(endpoint, address, settings, attempt, deadline);
        } finally {
            boolean unused = end.cancel(false);
        }
    }
}
