package io.nextval.server.cluster.bootstrap;

import io.nextval.server.config.Auth;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * Keeps a new node with weaker authentication out of a cluster: every node serves all data, so the
 * weakest one decides who gets in. Members are not checked again, so that an operator can change
 * the method one node at a time, or reset a password. Stateless.
 */
final class AuthCheck {
    /** The request that a node answers with the name of its {@link Auth}. */
    static final String QUESTION = "auth";

    private AuthCheck() {}

    /** Returns null for the answer of a release that does not know the request. */
    static @Nullable Auth parse(String answer) {
        for (Auth auth : Auth.values()) {
            if (auth.name().equals(answer)) {
                return auth;
            }
        }
        return null;
    }

    /** Returns why a new node must stay out, in words for its operator; empty if it may enter. */
    static String refusal(Auth newNode, String peer, Auth ofPeer) {
        if (newNode.compareTo(ofPeer) >= 0) {
            return "";
        }
        return "this node has auth="
                + lower(newNode)
                + ", which is weaker than auth="
                + lower(ofPeer)
                + " of node "
                + peer
                + ", so clients could bypass the login; start it with --auth "
                + lower(ofPeer);
    }

    private static String lower(Auth auth) {
        return auth.name().toLowerCase(Locale.ROOT);
    }
}
