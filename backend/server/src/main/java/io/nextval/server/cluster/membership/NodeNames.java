package io.nextval.server.cluster.membership;

import java.util.List;

/** Lists of node ids, for sentences. */
final class NodeNames {
    private NodeNames() {}

    /** Returns "n1, n2 and n3". */
    static String and(List<String> nodes) {
        return joined(nodes, " and ");
    }

    /** Returns "n1, n2 or n3". */
    static String or(List<String> nodes) {
        return joined(nodes, " or ");
    }

    private static String joined(List<String> nodes, String last) {
        int end = nodes.size() - 1;
        return end < 1
                ? String.join("", nodes)
                : String.join(", ", nodes.subList(0, end)) + last + nodes.get(end);
    }
}
