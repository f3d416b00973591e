package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Words;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The objects of one kind that a file has defined so far, in the order of the file. */
final class Namespace<T extends Named> {
    private final Dialect dialect;
    private final BiConsumer<String, String> renamed;
    private final Set<T> all = new LinkedHashSet<>();
    private final Map<Place, T> byPlace = new HashMap<>();
    private final Map<String, Set<T>> byFirstWord = new HashMap<>();

    /**
     * @param renamed is told the old and the new name of an object
     */
    Namespace(Dialect dialect, BiConsumer<String, String> renamed) {
        this.renamed = renamed;
        this.dialect = dialect;
    }

    List<T> all() {
        return List.copyOf(all);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Adds an object, replacing any with the same qualified name. */
    T add(T object) {
        index(object);
        all.add(object);
        return object;
    }

    void remove(T object) {
        if (all.remove(object)) {
            unindex(object);
        }
    }

    void move(T object, Place to) {
        if (all.contains(object)) {
            if (!object.place.object().equals(to.object())) {
                renamed.accept(object.place.object(), to.object());
            }
            unindex(object);
            object.place = to;
            index(object);
        }
    }

    private void index(T object) {
        T replaced = at(object.place);
        if (replaced != null) {
            remove(replaced);
        }
        byPlace.put(object.place.key(dialect), object);
        byFirstWord
                .computeIfAbsent(Words.first(object.place.object()), word -> new LinkedHashSet<>())
                .add(object);
    }

    private void unindex(T object) {
        byPlace.remove(object.place.key(dialect));
        byFirstWord
                .getOrDefault(Words.first(object.place.object()), new HashSet<>())
                .remove(object);
    }

    @Nullable T at(Place place) {
        return byPlace.get(place.key(dialect));
    }

    /** The objects with this name in any schema. */
    List<T> called(String name) {
        Set<T> similar = byFirstWord.get(Words.first(name));
        return similar == null
                ? List.of()
                : similar.stream()
                        .filter(found -> found.place.column() == null)
                        .filter(
                                found ->
                                        dialect.key(found.place.object()).equals(dialect.key(name)))
                        .toList();
    }

    /** The objects whose names occur among the words, in any schema. */
    List<T> mentionedIn(Words words) {
        return Stream.concat(Stream.of(""), words.list().stream())
                .flatMap(word -> byFirstWord.getOrDefault(word, Set.of()).stream())
                .filter(found -> words.mention(found.place.object()))
                .toList();
    }
}
