package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Relation;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;

/**
 * Names the indexes and triggers that the command creates. A name ends with the object's role and a
 * digest, by which a later run recognizes it, even after the table was renamed. One thread.
 */
final class NameAllocator {
    private static final int TABLE_CHARS_MAX = 20;
    private static final int DIGEST_CHARS = 6;

    private final Set<String> taken = new HashSet<>();

    NameAllocator(TargetTable target) throws SQLException {
        target.session()
                .rows(target.dialect().takenNames(target.catalog().relation()))
                .forEach(row -> taken.add(row.get(0)));
    }

    static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, DIGEST_CHARS);
    }

    /** Lets a new object have the name of one that is dropped first. */
    void release(String name) {
        taken.remove(name);
    }

    /** Returns an unused name with this ending. It fits the limit of every database. */
    String free(Relation relation, String ending) {
        String table = relation.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
        String start = "nextval_" + table.substring(0, Math.min(table.length(), TABLE_CHARS_MAX));
        String name = start + ending;
        for (int i = 2; taken.contains(name) || taken.contains(name + "_insert"); i++) {
            name = start + '_' + i + ending;
        }
        taken.add(name);
        return name;
    }
}
