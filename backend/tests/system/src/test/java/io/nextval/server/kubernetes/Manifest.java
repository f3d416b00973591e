package io.nextval.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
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

    /** The pod's environment variables while there is no ConfigMap. */
    Map<String, String> variables(String podName) {
        return variables(podName, List.of());
    }

    /** The pod's environment variables, with references expanded as Kubernetes does. */
    Map<String, String> variables(String podName, List<Manifest> configMaps) {
        Map<String, String> fields =
                new HashMap<>(Map.of("metadata.name", podName, "metadata.namespace", "default"));
        ((Map<?, ?>) at("metadata.labels").content)
                .forEach(
                        (key, value) ->
                                fields.put("metadata.labels['" + key + "']", value.toString()));
        Map<String, String> variables = new LinkedHashMap<>();
        for (Manifest variable : at(CONTAINER).list("env")) {
            String name = variable.text("name");
            if (variable.has("valueFrom.configMapKeyRef")) {
                Manifest reference = variable.at("valueFrom.configMapKeyRef");
                assertThat(reference.text("optional")).isEqualTo("true");
                String key = "data." + reference.text("key");
                configMaps.stream()
                        .filter(
                                map ->
                                        map.text("metadata.name").equals(reference.text("name"))
                                                && map.has(key))
                        .forEach(map -> variables.put(name, map.text(key)));
                continue;
            }
            String text =
                    variable.has("value")
                            ? variable.text("value")
                            : requireNonNull(
                                    fields.get(variable.text("valueFrom.fieldRef.fieldPath")));
            for (Map.Entry<String, String> earlier : variables.entrySet()) {
                text = text.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            variables.put(name, text);
        }
        return variables;
    }

    /** The container's command; that of the image if it has none. */
    List<String> command() {
        return at(CONTAINER).has("command")
                ? at(CONTAINER).list("command").stream()
                        .map(word -> word.content.toString())
                        .toList()
                : List.of("/opt/nextval/bin/nextval", "server");
    }
}
