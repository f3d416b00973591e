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
import java.security.cert.X509Certificate;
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
 *
 * <p>Open connections outlast a renewal, so a certificate that the peers refuse would show only at
 * the next restart. Files that fail a {@link TrialHandshake} are therefore not loaded, unless the
 * current ones fail it too: nodes that share one certificate accept it unchecked, and must be able
 * to replace it before it expires. A node without peers may have a {@code tls_ca} only for clients,
 * so it makes no trial.
 */
final class CertificateReloader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateReloader.class);
    private static final long POLL_MILLIS = 1_000;
    private static final String REFUSED = "a node with another certificate would refuse this one: ";

    private final TlsContexts.Files files;
    private final String raftHost;
    private final ScheduledExecutorService poller =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("tls-files", true));
    private volatile TlsContexts current;

    /** The file attributes that {@code current} was loaded from. Polling thread only. */
    private List<String> stamps;

    /** The attributes of the files that last failed to load. Polling thread only. */
    private @Nullable List<String> rejectedStamps;

    /** Whether {@code current} has passed a trial. Polling thread only. */
    private boolean passed;

    private volatile boolean hasPeers;
    private volatile String refusal = "";

    /**
     * Loads the files and starts polling.
     *
     * @param raftHost the host at which other nodes reach this one
     */
    CertificateReloader(TlsContexts.Files files, String raftHost) throws TlsException {
        this.files = files;
        this.raftHost = raftHost;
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

    String raftHost() {
        return raftHost;
    }

    void foundPeers() {
        hasPeers = true;
    }

    CertificateStatus status() {
        TlsContexts contexts = current;
        X509Certificate first = contexts.firstToExpire();
        return new CertificateStatus(
                first.getNotAfter().toInstant().getEpochSecond(),
                first.getNotBefore().toInstant().getEpochSecond(),
                first.equals(contexts.certificate())
                        ? ""
                        : first.getSubjectX500Principal().toString(),
                refusal);
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }

    private void poll() {
        List<String> found = stamps();
        if (found.equals(stamps)) {
            checkCurrent();
        } else {
            reload(found);
        }
    }

    /** Repeats a failed trial, because a certificate in the chain may not be valid yet. */
    private void checkCurrent() {
        boolean due = hasPeers && !passed;
        String why = due ? current.refusalAt(raftHost) : "";
        passed |= due && why.isEmpty();
        if (!why.isEmpty() && refusal.isEmpty()) {
            LOG.error("the TLS files of this node are faulty: {}{}", REFUSED, why);
        }
        refusal = why.isEmpty() ? "" : REFUSED + why;
    }

    private void reload(List<String> found) {
        try {
            TlsContexts read = TlsContexts.load(files);
            String why = hasPeers ? read.refusalAt(raftHost) : "";
            if (!found.equals(stamps())) {
                return; // changed during the read; retry at the next poll
            }
            if (!why.isEmpty() && current.refusalAt(raftHost).isEmpty()) {
                throw new TlsException(REFUSED + why);
            }
            current = read;
            passed = false;
            stamps = found;
            rejectedStamps = null;
            LOG.info(
                    "loaded a new certificate for new connections: {}, valid until {}",
                    read.certificate().getSubjectX500Principal(),
                    read.firstToExpire().getNotAfter().toInstant());
        } catch (TlsException | RuntimeException e) {
            if (found.equals(rejectedStamps)) {
                // The files are not just being replaced, and a restart would read them.
                refusal = String.valueOf(e.getMessage());
            } else {
                LOG.error(
                        "keeping the current certificate, valid until {}, because the new"
                                + " TLS files cannot be used: {}",
                        current.firstToExpire().getNotAfter().toInstant(),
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
