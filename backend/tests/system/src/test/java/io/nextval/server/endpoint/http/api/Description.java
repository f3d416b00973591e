package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;

import org.yaml.snakeyaml.Yaml;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Validates a server's responses against an OpenAPI file. */
final class Description {
    private static final ObjectMapper JSON = JsonMapper.shared();

    private final ObjectNode all;
    private final Set<String> unseen = new TreeSet<>();

    Description(String yaml) {
        Map<String, Object> read = new Yaml().load(yaml);
        all = JSON.valueToTree(read);
        for (Map.Entry<String, JsonNode> path : all.get("paths").properties()) {
            for (String method : methods(path.getKey())) {
                for (String status : at(path.getValue(), method, "responses").propertyNames()) {
                    unseen.add(method + " " + path.getKey() + " " + status);
                }
            }
        }
    }

    /** The path templates, with variables in braces. */
    Set<String> paths() {
        return new TreeSet<>(all.get("paths").propertyNames());
    }

    /** The HTTP methods of a path, such as GET and POST. */
    Set<String> methods(String path) {
        Set<String> methods = new TreeSet<>();
        for (String name : at(all, "paths", path).propertyNames()) {
            if (!name.equals("parameters")) {
                methods.add(name.toUpperCase(Locale.ROOT));
            }
        }
        return methods;
    }

    /** The names of the query parameters, in order. */
    List<String> parameters(String path, String method) {
        return at(all, "paths", path, method)
                .path("parameters")
                .valueStream()
                .map(this::followed)
                .filter(parameter -> parameter.get("in").asString().equals("query"))
                .map(parameter -> parameter.get("name").asString())
                .toList();
    }

    /** Asserts that the file allows this response. */
    void check(String method, HttpResponse<String> answer) {
        check(
                method,
                answer.uri().getRawPath(),
                answer.statusCode(),
                answer.headers(),
                answer.body());
    }

    /** Validates a response that was read from a socket. */
    void check(String method, String asked, int code, HttpHeaders headers, String text) {
        String path = path(asked);
        String status = String.valueOf(code);
        String what = method + " " + path + " " + status;
        JsonNode response = at(all, "paths", path, method, "responses").get(status);
        assertThat(response).as("%s is in the file; it said %s", what, text).isNotNull();
        JsonNode described = followed(response);
        for (Map.Entry<String, JsonNode> header : described.path("headers").properties()) {
            if (header.getValue().path("required").asBoolean(false)) {
                assertThat(headers.firstValue(header.getKey())).as(what).isPresent();
            }
        }
        String type = headers.firstValue("content-type").orElse("").split(";", -1)[0];
        JsonNode content = described.get("content").get(type);
        assertThat(content).as("%s of type %s", what, type).isNotNull();
        JsonNode body = type.startsWith("text/") ? StringNode.valueOf(text) : JSON.readTree(text);
        assertThat(schema(content.get("schema")).validate(body)).as("%s: %s", what, text).isEmpty();
        unseen.remove(what);
    }

    /** The responses that the file describes and that have not occurred yet. */
    Set<String> unseen() {
        return unseen;
    }

    private String path(String asked) {
        String[] parts = asked.split("/", -1);
        for (String path : paths()) {
            String[] template = path.split("/", -1);
            boolean fits = template.length == parts.length;
            for (int i = 0; fits && i < parts.length; i++) {
                fits = template[i].startsWith("{") || template[i].equals(parts[i]);
            }
            if (fits) {
                return path;
            }
        }
        throw new AssertionError(asked + " is not in the file");
    }

    /** A part of the file as a standalone schema, including the schemas that it refers to. */
    private Schema schema(JsonNode part) {
        ObjectNode schema = JSON.createObjectNode();
        schema.putArray("allOf").add(part);
        schema.set("$defs", all.at("/components/schemas"));
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(schema.toString().replace("#/components/schemas/", "#/$defs/"));
    }

    private JsonNode followed(JsonNode node) {
        JsonNode reference = node.get("$ref");
        return reference == null ? node : all.at(reference.asString().substring(1));
    }

    private static JsonNode at(JsonNode from, String... names) {
        JsonNode found = from;
        for (String name : names) {
            JsonNode next = found.get(name);
            found = next == null ? found.get(name.toLowerCase(Locale.ROOT)) : next;
        }
        return found;
    }
}
