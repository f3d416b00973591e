/**
 * An application's documents, and the rules that all commands share for them: which rows repeat a
 * number, which are older than the accounts, and which doubts a user may accept. {@code source}
 * reads documents, and {@code merge} adds them to the records of a sequence.
 */
@NullMarked
package io.nextval.server.cli.documents;

import org.jspecify.annotations.NullMarked;
