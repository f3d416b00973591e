package io.nextval.server.consensus.transport;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node says to whoever asks which peers it was given.
 *
 * @param agreed whether that list is the cluster's, since it has formed or most nodes in the list
 *     have the same
 * @param peers the list as one text without blanks, equal for equal lists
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
