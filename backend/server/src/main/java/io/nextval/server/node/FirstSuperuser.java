package io.nextval.server.node;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.instruments.AuditLog;
import io.nextval.server.security.auth.Scram;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.UserInfo;
import io.nextval.server.text.TextFile;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Creates the first user of a cluster, from whichever node leads the catalog, and then stops. If
 * the outcome of its proposal is unknown, a node reads the users. Only the node whose verifier is
 * in the catalog keeps the file of a generated password.
 */
final class FirstSuperuser implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FirstSuperuser.class);
    private static final long PERIOD_MILLIS = 100;
    private static final long ANSWER_MILLIS_MAX = 6_000;
    private static final int PASSWORD_CHARS = 24;

    /** Letters and digits that are not easily confused. */
    private static final String ALPHABET =
            "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    private final SecurityConfig security;
    private final GroupReplica catalog;
    private final Path generatedFile;
    private final Consumer<StartupException> fatal;
    private final UUID clientId = UUID.randomUUID();
    private final Thread thread = new Thread(this::run, "first-superuser");
    private boolean generated;
    private @Nullable String verifier;

    /**
     * @param data the data directory, which receives a generated password
     * @param fatal is called if the password file is invalid, or the catalog rejects the name
     */
    FirstSuperuser(
            SecurityConfig security,
            ClusterView view,
            Path data,
            Consumer<StartupException> fatal) {
        this.security = security;
        this.catalog = view.replicas().get(GroupState.CATALOG_GROUP);
        this.generatedFile = data.resolve("initial-password");
        this.fatal = fatal;
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            while (!there()) {
                TimeUnit.MILLISECONDS.sleep(PERIOD_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (StartupException e) {
            fatal.accept(e);
        }
    }

    /** Makes one attempt; returns true once users exist. */
    private boolean there() throws InterruptedException {
        if (!catalog.leading() && verifier == null) {
            return !catalog.state().users().isEmpty();
        }
        try {
            List<UserInfo> users = users();
            if (users.isEmpty() && catalog.leading()) {
                create();
                users = users();
            }
            users.forEach(this::announceIfOurs);
            if (generated && !users.isEmpty()) {
                deleteGenerated(); // another node has created the user
            }
            return !users.isEmpty();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("the catalog does not answer; retrying to create the first user", e);
            return false;
        }
    }

    private List<UserInfo> users()
            throws InterruptedException, ExecutionException, TimeoutException {
        return catalog.read(GroupState::users).get(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    private void create() throws InterruptedException, ExecutionException, TimeoutException {
        if (verifier == null && security.auth() == Auth.SCRAM) {
            verifier = chooseVerifier();
        }
        Answer registered = submit(new RegisterClientCommand(0, clientId));
        if (registered instanceof Answer.Registered r) {
            Ticket ticket = new Ticket(r.registration(), 1, 1);
            Answer answer =
                    submit(new CreateUserCommand(ticket, security.superuser(), true, verifier));
            LOG.info("the first user, {}: {}", security.superuser(), answer);
            if (answer instanceof Answer.Rejected rejected && users().isEmpty()) {
                throw new StartupException(
                        StartupException.EXIT_USAGE,
                        "the first user cannot be created: "
                                + rejected.message()
                                + "; choose another with --superuser");
            }
        }
    }

    private Answer submit(Command command)
            throws InterruptedException, ExecutionException, TimeoutException {
        return catalog.submit(command).get(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    private String chooseVerifier() {
        Path file = security.superuserPasswordFile();
        if (file == null) {
            return Scram.verifier(makePassword());
        }
        try {
            return Scram.verifier(read(file));
        } catch (IllegalArgumentException e) {
            throw refused(file, "cannot be used: " + e.getMessage());
        }
    }

    private String makePassword() {
        SecureRandom random = new SecureRandom();
        StringBuilder made = new StringBuilder(PASSWORD_CHARS);
        for (int i = 0; i < PASSWORD_CHARS; i++) {
            made.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        try {
            // Before the user exists, so that a crash cannot lose the password. Only its owner can
            // read a temporary file.
            Path file = Files.createTempFile(generatedFile.getParent(), "password", null);
            Files.writeString(file, made + "\n", StandardOpenOption.SYNC);
            Files.move(file, generatedFile, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA, generatedFile + " cannot be written: " + e, e);
        }
        generated = true;
        return made.toString();
    }

    private void deleteGenerated() {
        try {
            Files.deleteIfExists(generatedFile);
        } catch (IOException e) {
            LOG.warn(
                    "{} holds no valid password, and cannot be deleted: {}",
                    generatedFile,
                    e.toString());
        }
    }

    private static String read(Path file) {
        try {
            String text = TextFile.firstLine(file).strip();
            if (!text.isEmpty()) {
                return text;
            }
        } catch (IOException | RuntimeException e) {
            throw refused(file, "cannot be read (" + e + ")");
        }
        throw refused(file, "has an empty first line");
    }

    private static StartupException refused(Path file, String why) {
        return new StartupException(
                StartupException.EXIT_USAGE,
                "the file " + file + " of superuser_password_file " + why);
    }

    private void announceIfOurs(UserInfo user) {
        String ours = verifier;
        if (ours == null || !ours.equals(user.verifier())) {
            return;
        }
        AuditLog.write(
                AuditLog.Event.USER,
                "",
                "",
                "CREATE USER " + user.name() + " SUPERUSER, the cluster's first",
                AuditLog.OK);
        if (generated) {
            generated = false;
            LOG.info(
                    "the password of the first user, {}, is in {}; delete that file once you have read it",
                    user.name(),
                    generatedFile);
        }
        verifier = null;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
