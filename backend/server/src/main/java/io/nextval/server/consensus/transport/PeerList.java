package io.nextval.server.consensus.transport;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node's reply to a request for its configured peers.
 *
 * @param agreed whether the list is the cluster's: the cluster has been bootstrapped, or a majority
 *     of the listed nodes has the same list
 * @param peers the list as text without whitespace; equal lists have equal texts
 */
public record PeerList(boolean agreed, String peers) {
    private static final Pattern WORDS = Pattern.compile("(agreed|open) (\\S{1,50000})");

    public String toText() {
        return (agreed ? "agreed " : "open ") + peers;
    }

    static PeerList parse(String text) throws IOException {
        Matcher words = WORDS.matcher(text);
        if (!words.matches()) {
            throw new IOException("malformed peer list from a peer");
        }
        return new PeerList(words.group(1).equals("agreed"), words.group(2));
    }
}
