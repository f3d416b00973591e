package io.nextval.server.cli.audit;

import java.util.List;

/**
 * What the user has said about the keys of the documents.
 *
 * @param isIgnored whether no key and no id is compared with its account
 * @param prefixes what may precede a row's id in the key of a summarized number
 */
public record KeyOptions(boolean isIgnored, List<String> prefixes) {
    public static final KeyOptions USUAL = new KeyOptions(false, List.of());
}
