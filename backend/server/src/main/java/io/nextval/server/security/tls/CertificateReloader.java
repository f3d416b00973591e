package io.nextval.server.security.tls;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.nextval.client.tls.TlsException;
import io.nextval.server.threads.Periodic;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Keeps the {@link TlsContexts} in step with the PEM files. A dedicated thread polls the files once
 * a second and reloads them when they change, so that no connection waits for a slow disk or a hung
 * mount. If the files are unusable, for example while only one of a pair has been replaced, the
 * current contexts remain and the reload is retried. Thread-safe.
 */
final class CertificateReloader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateReloader.class);
    private static final long POLL_MILLIS = 1_000;

    private final TlsContexts.Files files;
    private final ScheduledExecutorService poller =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("tls-files", true));
    private volatile TlsContexts current;

    /** The file attributes that {@code current} was loaded from. Polling thread only. */
    private List<String> stamps;

    /** The attributes of the files that last failed to load. Polling thread only. */
    private @Nullable List<String> rejectedStamps;

    /** Loads the files and starts polling. */
    CertificateReloader(TlsContexts.Files files) throws TlsException {
        this.files = files;
        this.stamps = stamps();
        this.current = TlsContexts.load(files);
        warnIfReadable(files.key());
        Periodic.withDelay(poller, "certificate reloading", POLL_MILLIS, POLL_MILLIS, this::poll);
    }

    PeerHosts hosts() {
        return files.hosts();
    }

    TlsContexts current() {
        return current;
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }

    private void poll() {
        List<String> found = stamps();
        if (found.equals(stamps)) {
            return;
        }
        try {
            TlsContexts read = TlsContexts.load(files);
            if (!found.equals(stamps())) {
                return; // changed during the read; retry at the next poll
            }
            current = read;
            stamps = found;
            rejectedStamps = null;
            LOG.info(
                    "loaded a new certificate for new connections: {}, valid until {}",
                    read.certificate().getSubjectX500Principal(),
                    read.certificate().getNotAfter().toInstant());
        } catch (TlsException | RuntimeException e) {
            if (!found.equals(rejectedStamps)) {
                LOG.error(
                        "keeping the current certificate, valid until {}, because the new"
                                + " TLS files cannot be used: {}",
                        current.certificate().getNotAfter().toInstant(),
                        e.getMessage());
            }
            rejectedStamps = found;
        }
    }

    private List<String> stamps() {
        List<String> found = new ArrayList<>();
        found.add(stamp(files.cert()));
        found.add(stamp(files.key()));
        Path ca = files.ca();
        if (ca != null) {
            found.add(stamp(ca));
        }
        return found;
    }

    private static String stamp(Path file) {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return now.fileKey() + " " + now.size() + " " + now.lastModifiedTime();
        } catch (IOException e) {
            return "none";
        }
    }

    private static void warnIfReadable(Path key) {
        try {
            Set<PosixFilePermission> all = Files.getPosixFilePermissions(key);
            if (all.contains(PosixFilePermission.OTHERS_READ)) {
                LOG.warn(
                        "tls_key {} is readable by every user of this machine; run chmod"
                                + " 600 on it",
                        key);
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("cannot read the permissions of {}", key, e);
        }
    }
}
