import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Adds to a CycloneDX SBOM the libraries that are shaded into its jars, which Maven's dependency
 * graph does not show. Each becomes a top-level component, since not every scanner reads nested
 * ones, and a dependency of the jar that contains it.
 *
 * <p>The release build runs this file with the distribution's jars on the class path. Arguments:
 * the SBOM, which is rewritten, and the version of SCRAM in the driver.
 */
public final class ShadedLibraries {
    /** How the PostgreSQL driver names the licences of its shaded libraries. */
    private static final Pattern LICENCE =
            Pattern.compile("META-INF/licenses/([^/]+)/([^/]+)-(\\d[^/]*)/META-INF/LICENSE");

    /** The libraries in Ratis' list of dependencies that are shaded without a pom.properties. */
    private static final Pattern RATIS_DEPENDENCY =
            Pattern.compile("(io\\.grpc|io\\.perfmark|com\\.google\\.protobuf):(\\S+):jar:(\\S+)");

    private ShadedLibraries() {}

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        JsonFactory json = new JsonFactory();
        Map<String, Object> sbom;
        try (JsonParser in = json.createParser(file.toFile())) {
            in.nextToken();
            sbom = cast(read(in));
        }
        List<Map<String, Object>> components = cast(sbom.get("components"));
        List<Map<String, Object>> dependencies = cast(sbom.get("dependencies"));
        for (Map<String, Object> jar : List.copyOf(components)) {
            File onClassPath = find(jar.get("name") + "-" + jar.get("version") + ".jar");
            if (onClassPath == null) {
                continue; // annotations for the compiler, or added by an earlier run
            }
            for (String library : shadedInto(onClassPath, jar, arguments[1])) {
                Map<String, Object> component = component(library);
                Object reference = component.get("bom-ref");
                if (components.stream().noneMatch(c -> reference.equals(c.get("bom-ref")))) {
                    components.add(component);
                }
                List<Object> dependsOn = dependsOn(dependencies, jar.get("bom-ref"));
                if (!dependsOn.contains(reference)) {
                    dependsOn.add(reference);
                }
            }
        }
        try (JsonGenerator out = json.createGenerator(Files.newOutputStream(file))) {
            write(sbom, out.useDefaultPrettyPrinter());
        }
    }

    /** The libraries in a component's jar, each as {@code group:artifact:version}. */
    private static Set<String> shadedInto(
            File file, Map<String, Object> component, String scramVersion) throws IOException {
        Object name = component.get("name");
        Set<String> libraries = new TreeSet<>();
        try (ZipFile jar = new ZipFile(file)) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                Matcher licence = LICENCE.matcher(entry.getName());
                if (licence.matches()) {
                    libraries.add(licence.replaceFirst("$1:$2:$3"));
                } else if (entry.getName().matches("META-INF/maven/.*/pom\\.properties")) {
                    libraries.add(coordinates(jar.getInputStream(entry)));
                }
            }
            if (name.equals("ratis-thirdparty-misc")) {
                byte[] list =
                        jar.getInputStream(jar.getEntry("META-INF/DEPENDENCIES")).readAllBytes();
                RATIS_DEPENDENCY
                        .matcher(new String(list, StandardCharsets.UTF_8))
                        .results()
                        .forEach(m -> libraries.add(m.group().replace(":jar:", ":")));
            }
        }
        if (name.equals("nextval-jdbc")) { // its jar keeps no metadata of its libraries
            libraries.add("com.ongres.scram:scram-client:" + scramVersion);
            libraries.add("com.ongres.scram:scram-common:" + scramVersion);
        }
        libraries.removeIf(
                library -> library.startsWith(component.get("group") + ":" + name + ":"));
        return libraries;
    }

    /** The jar of this name on the class path; null if there is none. */
    private static File find(String jar) {
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (new File(entry).getName().equals(jar)) {
                return new File(entry);
            }
        }
        return null;
    }

    private static String coordinates(InputStream pomProperties) throws IOException {
        Properties pom = new Properties();
        pom.load(pomProperties);
        return pom.get("groupId") + ":" + pom.get("artifactId") + ":" + pom.get("version");
    }

    private static Map<String, Object> component(String coordinates) {
        String[] parts = coordinates.split(":");
        String purl = "pkg:maven/" + parts[0] + "/" + parts[1] + "@" + parts[2] + "?type=jar";
        Map<String, Object> component = new LinkedHashMap<>();
        component.put("type", "library");
        component.put("bom-ref", purl);
        component.put("group", parts[0]);
        component.put("name", parts[1]);
        component.put("version", parts[2]);
        component.put("description", "Shaded into the jars that depend on it");
        component.put("scope", "required");
        component.put("purl", purl);
        return component;
    }

    private static List<Object> dependsOn(List<Map<String, Object>> graph, Object reference) {
        Map<String, Object> node =
                graph.stream().filter(n -> reference.equals(n.get("ref"))).findAny().orElseThrow();
        return cast(node.computeIfAbsent("dependsOn", key -> new ArrayList<>()));
    }

    private static Object read(JsonParser in) throws IOException {
        if (in.currentToken() == JsonToken.START_OBJECT) {
            Map<String, Object> object = new LinkedHashMap<>();
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                in.nextToken();
                object.put(name, read(in));
            }
            return object;
        }
        if (in.currentToken() == JsonToken.START_ARRAY) {
            List<Object> array = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                array.add(read(in));
            }
            return array;
        }
        if (in.currentToken().isNumeric()) {
            return in.getNumberValue();
        }
        return in.currentToken().isBoolean() ? in.getBooleanValue() : in.getValueAsString();
    }

    private static void write(Object value, JsonGenerator out) throws IOException {
        if (value instanceof Map<?, ?> object) {
            out.writeStartObject();
            for (Map.Entry<?, ?> field : object.entrySet()) {
                out.writeFieldName((String) field.getKey());
                write(field.getValue(), out);
            }
            out.writeEndObject();
        } else if (value instanceof List<?> array) {
            out.writeStartArray();
            for (Object element : array) {
                write(element, out);
            }
            out.writeEndArray();
        } else {
            out.writeObject(value);
        }
    }

    @SuppressWarnings("unchecked")
    private static <T> T cast(Object json) {
        return (T) json;
    }
}
