package io.nextval.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import org.apache.catalina.LifecycleState;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.webresources.TomcatURLStreamHandlerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;

/** Deploys and undeploys a web application that bundles the driver. */
@Timeout(180)
final class TomcatIT {
    @TempDir private Path directory = Path.of("");

    @Test
    void leavesNoThreadOrClassLoaderAfterUndeploying() throws Exception {
        // Other tests share the JVM's URL handlers, and DriverManager looks for drivers only once.
        TomcatURLStreamHandlerFactory.disable();
        var unused = DriverManager.getDrivers();
        Path application = assemble();
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(directory.resolve("tomcat").toString());
        tomcat.setSilent(true);
        tomcat.getHost().setAutoDeploy(false);
        tomcat.start();
        try (TestNode node = TestNode.start(directory.resolve("node"))) {
            // A host name makes the driver start a thread for the lookup.
            String url = node.url().replace("127.0.0.1", "localhost");
            for (boolean deregisters : List.of(false, true)) {
                WeakReference<ClassLoader> loader = run(tomcat, application, url, deregisters);
                await("the collection of the class loader")
                        .atMost(Duration.ofSeconds(30))
                        .until(
                                () -> {
                                    collectGarbage();
                                    return loader.refersTo(null);
                                });
            }
        } finally {
            tomcat.stop();
            tomcat.destroy();
        }
    }

    /**
     * Deploys and undeploys the application. Either it deregisters the driver before it closes its
     * connection, or Tomcat does so afterwards.
     */
    private static WeakReference<ClassLoader> run(
            Tomcat tomcat, Path application, String url, boolean deregisters) {
        StandardContext context = new StandardContext();
        context.setPath("/shop");
        context.setDocBase(application.toString());
        context.addLifecycleListener(new Tomcat.FixContextListener());
        context.addParameter("url", url);
        context.addParameter("deregisters", Boolean.toString(deregisters));
        context.addApplicationListener(WebApplication.class.getName());
        tomcat.getHost().addChild(context);
        assertThat(context.getState()).isEqualTo(LifecycleState.STARTED);
        ClassLoader loader = context.getLoader().getClassLoader();

        tomcat.getHost().removeChild(context);

        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getContextClassLoader() == loader)
                .isEmpty();
        return new WeakReference<>(loader);
    }

    /** Also clears the soft references of the JDK's caches, by requesting the whole heap. */
    private static void collectGarbage() {
        long length = Math.min(Runtime.getRuntime().maxMemory() / 8, Integer.MAX_VALUE - 8);
        try {
            long[] unused = new long[(int) length];
        } catch (OutOfMemoryError expected) {
            // The JVM clears all soft references before it throws this error.
        }
        System.gc();
    }

    private Path assemble() throws IOException {
        Path application = directory.resolve("shop");
        Path lib = Files.createDirectories(application.resolve("WEB-INF/lib"));
        Files.copy(DriverJar.path(), lib.resolve("nextval-jdbc.jar"));
        String name = WebApplication.class.getName().replace('.', '/') + ".class";
        Path copy = application.resolve("WEB-INF/classes").resolve(name);
        Files.createDirectories(requireNonNull(copy.getParent()));
        try (InputStream bytes = requireNonNull(TomcatIT.class.getResourceAsStream("/" + name))) {
            Files.copy(bytes, copy);
        }
        return application;
    }
}
