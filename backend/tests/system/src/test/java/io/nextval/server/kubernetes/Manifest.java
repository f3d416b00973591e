package io.nextval.server.kubernetes;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A Kubernetes object, or a part of one. A path consists of keys and list indexes, separated by
 * dots.
 */
record Manifest(Object content) {
    static final String CONTAINER = "spec.containers.0";

    private @Nullable Object find(String path) {
        Object found = content;
        for (String key : path.split("\\.", -1)) {
            if (found instanceof List<?> list) {
                found = list.get(Integer.parseInt(key));
            } else if (found instanceof Map<?, ?> map) {
                found = map.get(key);
            } else {
                return null;
            }
        }
        return found;
    }

    boolean has(String path) {
        return find(path) != null;
    }

    Manifest at(String path) {
        return new Manifest(requireNonNull(find(path), path));
    }

    String text(String path) {
        return at(path).content.toString();
    }

    List<Manifest> list(String path) {
        return ((List<?>) at(path).content).stream().map(Manifest::new).toList();
    }

    /** The entry of a list that has this name. */
    Manifest named(String path, String name) {
        return list(path).stream().filter(e -> e.text("name").equals(name)).findAny().orElseThrow();
    }

    /** The pod's environment variables, with references expanded as Kubernetes does. */
    Map<String, String> variables(String podName) {
        Map<String, String> fields =
                Map.of("metadata.name", podName, "metadata.namespace", "default");
        Map<String, String> variables = new LinkedHashMap<>();
        for (Manifest variable : at(CONTAINER).list("env")) {
            String text =
                    variable.has("value")
                            ? variable.text("value")
                            : requireNonNull(
                                    fields.get(variable.text("valueFrom.fieldRef.fieldPath")));
            for (Map.Entry<String, String> earlier : variables.entrySet()) {
                text = text.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            variables.put(variable.text("name"), text);
        }
        return variables;
    }
}
