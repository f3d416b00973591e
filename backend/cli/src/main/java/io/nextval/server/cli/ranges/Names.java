package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.LocalSequence;
import io.nextval.server.cli.ids.ResolvedFile.Served;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * Decides which sequence of the cluster serves a sequence of a database. Two sequences share their
 * ids if they have the same name or a column of the same name, because a rename or a rebuilt table
 * leaves only one of the two. The id file's name for them comes first, and then the one that has
 * given them ids. Pure.
 */
final class Names {
    /** Leads from the name of a sequence or a column to the one that stands for its set. */
    private final Map<String, String> parents = new HashMap<>();

    private final Map<String, QualifiedName> chosen = new HashMap<>();

    Names(Collection<Catalog> catalogs) {
        for (Catalog catalog : catalogs) {
            for (Served served : catalog.served()) {
                String root = root(key(served.sequence()));
                served.columns().forEach(column -> parents.put(root(column.toString()), root));
            }
        }
        BinaryOperator<QualifiedName> first =
                BinaryOperator.minBy(Comparator.comparing(QualifiedName::toSql));
        Map<String, QualifiedName> sources = new HashMap<>();
        Map<String, QualifiedName> named = new HashMap<>();
        for (Catalog catalog : catalogs) {
            for (Served served : catalog.served()) {
                String root = root(key(served.sequence()));
                QualifiedName source = catalog.source(served);
                (catalog.isNamed(served) ? named : chosen).merge(root, served.clusterName(), first);
                if (source != null) {
                    sources.merge(root, source, first);
                }
            }
        }
        chosen.putAll(sources);
        chosen.putAll(named);
    }

    /** Returns null if no database serves a sequence of this name, or of one of its columns. */
    @Nullable QualifiedName of(LocalSequence sequence) {
        List<String> keys = new ArrayList<>(List.of(key(sequence)));
        sequence.filled().forEach(column -> keys.add(column.toString()));
        return keys.stream()
                .map(this::root)
                .filter(chosen::containsKey)
                .map(chosen::get)
                .findFirst()
                .orElse(null);
    }

    private static String key(LocalSequence sequence) {
        return sequence.name().toSql();
    }

    private String root(String key) {
        String parent = parents.getOrDefault(key, key);
        return parent.equals(key) ? key : root(parent);
    }
}
