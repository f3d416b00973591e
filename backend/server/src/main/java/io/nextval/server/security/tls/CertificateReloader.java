package io.nextval.server.security.tls;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.nextval.client.tls.TlsException;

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
import java.util.concurrent.TimeUnit;

/**
 * The contexts of the files as they are now. A thread of its own looks at the files once a second
 * and reads them when they have changed, so that a connection waits neither for a disk nor for a
 * mount that hangs. If what is there cannot be used, for example while only one file of a pair has
 * been replaced, the contexts stay as they were and the files are tried again. Any thread.
 */
final class CertificateReloader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateReloader.class);
    private static final long LOOK_MILLIS = 1_000;

    private final TlsContexts.Files files;
    private final ScheduledExecutorService looking =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("tls-files", true));
    private volatile TlsContexts current;

    /** What {@code current} was made of, and what was last found unusable; the thread's own. */
    private List<String> stamps;

    private @Nullable List<String> unusable;

    /** Reads the files for the first time. */
    CertificateReloader(TlsContexts.Files files) throws TlsException {
        this.files = files;
        this.stamps = stamps();
        this.current = TlsContexts.load(files);
        warnIfReadable(files.key());
        var unused =
                looking.scheduleWithFixedDelay(
                        this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    PeerHosts hosts() {
        return files.hosts();
    }

    TlsContexts current() {
        return current;
    }

    @Override
    public void close() {
        looking.shutdownNow();
    }

    private void look() {
        List<String> found = stamps();
        if (found.equals(stamps)) {
            return;
        }
        try {
            TlsContexts read = TlsContexts.load(files);
            if (!found.equals(stamps())) {
                return; // being written right now: the next look sees the rest
            }
            current = read;
            stamps = found;
            unusable = null;
            LOG.info(
                    "loaded a new certificate for new connections: {}, valid until {}",
                    read.certificate().getSubjectX500Principal(),
                    read.certificate().getNotAfter().toInstant());
        } catch (TlsException | RuntimeException e) {
            if (!found.equals(unusable)) {
                LOG.error(
                        "keeping the current certificate, valid until {}, because the new"
                                + " TLS files cannot be used: {}",
                        current.certificate().getNotAfter().toInstant(),
                        e.getMessage());
            }
            unusable = found;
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
