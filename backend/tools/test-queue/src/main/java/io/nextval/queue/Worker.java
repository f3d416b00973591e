package io.nextval.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.stream.Stream;

/**
 * The main class of a test JVM. It reads a job as two lines, a tag expression and the classes, runs
 * it, and prints {@link #DONE}. It exits at the end of its input.
 */
public final class Worker {
    static final String DONE = "=== the job is done ===";

    private Worker() {}

    public static void main(String[] args) {
        PrintStream console = System.out;
        int code = 1;
        try {
            BufferedReader jobs = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            System.setIn(InputStream.nullInputStream());
            Launcher launcher = LauncherFactory.create();
            for (String tags = jobs.readLine(); tags != null; tags = jobs.readLine()) {
                Reporter reporter = new Reporter(console);
                launcher.execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        Stream.of(jobs.readLine().split(" ", -1))
                                                .map(DiscoverySelectors::selectClass)
                                                .toList())
                                .filters(TagFilter.includeTags(tags))
                                .build(),
                        reporter);
                reporter.checkReported();
                Thread.interrupted(); // a test may have left the flag set
                console.println(DONE);
            }
            code = 0;
        } catch (Throwable e) {
            e.printStackTrace(console);
        }
        System.exit(code); // tests may have left threads behind
    }
}
