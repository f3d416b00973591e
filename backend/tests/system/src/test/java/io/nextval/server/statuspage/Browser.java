package io.nextval.server.statuspage;

import io.nextval.testkit.FreePorts;
import io.nextval.timeouts.Timeouts;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A local headless Chromium, driven by chromedriver over the WebDriver protocol. It uses a new
 * profile, and exits on {@link #close}.
 */
final class Browser implements AutoCloseable {
    private static final Pattern STARTED = Pattern.compile(".* successfully on port (\\d+)\\.");

    /** Disables the browser's background network requests. */
    private static final List<String> OPTIONS =
            List.of(
                    "--headless",
                    "--disable-gpu",
                    "--disable-quic",
                    "--no-first-run",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync");

    private static final String TAB = "\ue004";

    private final HttpClient client = HttpClient.newHttpClient();
    private final Process driver;
    private final String session;

    /**
     * @param profile an empty directory
     */
    Browser(Path profile, String... moreOptions) throws IOException, InterruptedException {
        // Given port 0, chromedriver picks a free IPv6 port and exits if it is in use on IPv4.
        driver =
                new ProcessBuilder(found("chromedriver").toString(), "--port=" + FreePorts.next())
                        .redirectErrorStream(true)
                        .start();
        boolean begun = false;
        try {
            session = begin(profile, moreOptions);
            begun = true;
        } finally {
            if (!begun) {
                driver.destroy();
            }
        }
    }

    private String begin(Path profile, String... moreOptions)
            throws IOException, InterruptedException {
        String port = port(driver.inputReader(StandardCharsets.UTF_8));
        List<String> options = new ArrayList<>(OPTIONS);
        options.addAll(List.of(moreOptions));
        options.add("--user-data-dir=" + profile);
        if (System.getProperty("user.name").equals("root")) {
            options.add("--no-sandbox"); // it does not run otherwise
        }
        Map<String, Object> chromium =
                Map.of("binary", found("chromium").toString(), "args", options);
        Object own =
                send(
                        "http://127.0.0.1:" + port + "/session",
                        Map.of(
                                "capabilities",
                                Map.of("alwaysMatch", Map.of("goog:chromeOptions", chromium))));
        return "http://127.0.0.1:" + port + "/session/" + ((Map<?, ?>) own).get("sessionId");
    }

    /** Whether Chromium and chromedriver are installed. */
    static boolean isHere() {
        return find("chromium") != null && find("chromedriver") != null;
    }

    private static Path found(String program) {
        return Objects.requireNonNull(find(program), program);
    }

    private static @Nullable Path find(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElse(null);
    }

    private static String port(BufferedReader output) throws IOException {
        StringBuilder printed = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher started = STARTED.matcher(line);
            if (started.matches()) {
                return started.group(1);
            }
            printed.append('\n').append(line);
        }
        throw new IOException("chromedriver did not start:" + printed);
    }

    private Object send(String uri, Map<String, ?> body) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(uri))
                        .timeout(Duration.ofSeconds(90))
                        .POST(BodyPublishers.ofString(json(body)))
                        .build();
        var answer = client.send(request, BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException(answer.body());
        }
        Map<String, Object> value = new Yaml().load(answer.body()); // JSON is YAML
        return value.getOrDefault("value", "");
    }

    private static String json(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(field -> json(field.getKey()) + ':' + json(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        } else if (value instanceof List<?> list) {
            return list.stream().map(Browser::json).collect(Collectors.joining(",", "[", "]"));
        } else if (value instanceof String text) {
            return text.chars()
                    .mapToObj(c -> String.format("\\u%04x", c))
                    .collect(Collectors.joining("", "\"", "\""));
        }
        return value.toString();
    }

    private Object command(String name, Map<String, ?> body) {
        try {
            return send(session + name, body);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    void open(String address) {
        command("/url", Map.of("url", address));
    }

    /** Runs this JavaScript function body, and returns its result as text. */
    String run(String script, Object... arguments) {
        return String.valueOf(
                command("/execute/sync", Map.of("script", script, "args", List.of(arguments))));
    }

    /** The visible text of the first element that matches the selector. */
    String text(String selector) {
        return run("return document.querySelector(arguments[0])?.innerText ?? ''", selector);
    }

    /** Presses keys one after the other, wherever the focus is. */
    void press(String keys) {
        List<Map<String, String>> actions = new ArrayList<>();
        keys.codePoints()
                .mapToObj(Character::toString)
                .forEach(
                        key -> {
                            actions.add(Map.of("type", "keyDown", "value", key));
                            actions.add(Map.of("type", "keyUp", "value", key));
                        });
        command(
                "/actions",
                Map.of("actions", List.of(Map.of("type", "key", "id", "k", "actions", actions))));
    }

    void pressTab() {
        press(TAB);
    }

    /** Emulates a screen size in CSS pixels, and a light or dark colour scheme. */
    void screen(int width, int height, boolean dark) {
        devTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of(
                        "width",
                        width,
                        "height",
                        height,
                        "deviceScaleFactor",
                        1,
                        "mobile",
                        width < 600));
        devTools(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of(
                                        "name",
                                        "prefers-color-scheme",
                                        "value",
                                        dark ? "dark" : "light"))));
    }

    private Object devTools(String name, Map<String, ?> parameters) {
        return command("/goog/cdp/execute", Map.of("cmd", name, "params", parameters));
    }

    /** The problems that the browser has logged since the previous call. */
    String complaints() {
        return command("/se/log", Map.of("type", "browser")).toString();
    }

    @Override
    public void close() {
        try {
            HttpRequest end = HttpRequest.newBuilder(URI.create(session)).DELETE().build();
            client.sendAsync(end, BodyHandlers.discarding())
                    .get(Timeouts.seconds(30), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            System.err.println("the browser did not end by itself: " + e);
        } finally {
            driver.destroy();
        }
    }
}
