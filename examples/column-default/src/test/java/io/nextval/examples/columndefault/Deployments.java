package io.nextval.examples.columndefault;

import io.nextval.testkit.Clusters;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts deployments for a test, and stops their processes after it. */
final class Deployments implements BeforeEachCallback, AfterEachCallback {
    private final Clusters clusters = new Clusters();
    private final List<Deployment> started = new ArrayList<>();

    Deployment start(Version version, Path directory, int nodes) throws IOException {
        Deployment deployment = new Deployment(version, directory, clusters, nodes);
        started.add(deployment);
        return deployment;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        clusters.beforeEach(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        try {
            for (Deployment deployment : started) {
                deployment.stopServers();
            }
        } finally {
            clusters.afterEach(context);
        }
    }
}
