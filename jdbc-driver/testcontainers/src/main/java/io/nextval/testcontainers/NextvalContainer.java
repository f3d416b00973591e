package io.nextval.testcontainers;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Volume;

import org.testcontainers.containers.JdbcDatabaseContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Set;

/**
 * A single Nextval node in a container: {@code new NextvalContainer("nextval/nextval:0.10.0")}.
 *
 * <p>Clients log in as the superuser, with {@link #getUsername()} and {@link #getPassword()}; both
 * are {@code nextval} by default. The database name is the schema for unqualified names. It is
 * {@code public} by default, and any other schema is created at startup. Every node setting can be
 * passed as an environment variable: {@code withEnv("NEXTVAL_BLOCK_VALIDITY", "1000")}.
 *
 * <p>The container exposes port {@value #PORT} for clients and port {@value #HEALTH_PORT} for HTTP
 * health checks. Clients outside the container's network always use the mapped port; the driver
 * also tries the node's internal address, which is unreachable from there.
 *
 * <p>Like all containers, this class is not thread-safe before {@code start()}.
 */
public final class NextvalContainer extends JdbcDatabaseContainer<NextvalContainer> {
    /** The image name without a tag. */
    public static final String IMAGE = "nextval/nextval";

    /** The image tag that {@code jdbc:tc:nextval:///} uses. */
    public static final String DEFAULT_TAG = ModuleVersion.TEXT;

    /** The client port inside the container. */
    public static final int PORT = 7650;

    /** The port for HTTP health checks inside the container. */
    public static final int HEALTH_PORT = 7652;

    /** The node's data directory inside the container. */
    public static final String DATA_FOLDER = "/var/lib/nextval";

    static final DockerImageName IMAGE_NAME = DockerImageName.parse(IMAGE);
    static final String PASSWORD_FILE = "/opt/nextval/conf/superuser-password";
    static final String READY_LINE = ".*nextval [a-z0-9_-]+ ready: .*\\n";
    private static final String DEFAULT_SCHEMA = "public";
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

    private String schema = DEFAULT_SCHEMA;
    private String username = "nextval";
    private String password = "nextval";

    /**
     * Creates a container from an image.
     *
     * @param image the image name with its tag, for example {@code nextval/nextval:0.10.0}
     */
    public NextvalContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /**
     * Creates a container from an image.
     *
     * @param image {@code nextval/nextval}, or an image that is declared as a compatible substitute
     */
    public NextvalContainer(DockerImageName image) {
        super(image);
        image.assertCompatibleWith(IMAGE_NAME);
        addExposedPorts(PORT, HEALTH_PORT);
        waitingFor(Wait.forLogMessage(READY_LINE, 1));
    }

    @Override
    protected void configure() {
        addEnv("NEXTVAL_SUPERUSER", username);
        addEnv("NEXTVAL_SUPERUSER_PASSWORD_FILE", PASSWORD_FILE);
        withCopyToContainer(Transferable.of(password, 0444), PASSWORD_FILE);
    }

    /**
     * Returns the JDBC URL with the mapped port, such as {@code
     * jdbc:nextval://localhost:49153/public}, followed by the parameters from {@link
     * #withUrlParam}. The node has no certificate, so if Docker runs on another host, {@code
     * tls=disable} is added unless the parameter {@code tls} is already set.
     */
    @Override
    public String getJdbcUrl() {
        String host = getHost();
        if (!isLoopback(host)) {
            urlParameters.putIfAbsent("tls", "disable");
        }
        return "jdbc:nextval://"
                + inUrl(host)
                + ":"
                + getMappedPort(PORT)
                + "/"
                + URLEncoder.encode(schema, StandardCharsets.UTF_8).replace("+", "%20")
                + constructUrlParameters("?", "&");
    }

    /** Returns whether the driver connects to this host without TLS by default. */
    static boolean isLoopback(String host) {
        return LOOPBACK.contains(host);
    }

    /** Encloses an IPv6 address in brackets. */
    static String inUrl(String host) {
        return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }

    @Override
    public String getDriverClassName() {
        return "io.nextval.jdbc.NextvalDriver";
    }

    /** Returns the schema for unqualified names. */
    @Override
    public String getDatabaseName() {
        return schema;
    }

    @Override
    public String getUsername() {
        return username;
    }

    @Override
    public String getPassword() {
        return password;
    }

    @Override
    protected String getTestQueryString() {
        return "SELECT 1";
    }

    /** Sets the schema for unqualified names. The schema is created if it does not exist. */
    @Override
    public NextvalContainer withDatabaseName(String name) {
        schema = Objects.requireNonNull(name, "name");
        return self();
    }

    /** Sets the superuser's name. It applies only at the first start with a data directory. */
    @Override
    public NextvalContainer withUsername(String name) {
        username = Objects.requireNonNull(name, "name");
        return self();
    }

    /**
     * Sets the superuser's password, which must be a single non-empty line. It applies only at the
     * first start with a data directory.
     */
    @Override
    public NextvalContainer withPassword(String text) {
        password = Objects.requireNonNull(text, "text");
        return self();
    }

    /**
     * Stores the data in a named Docker volume that outlives the container, so that a later
     * container with the same volume continues where this one stopped. Only one container may use
     * the volume at a time.
     *
     * @param name the name of the volume, which is created if necessary and kept until it is
     *     removed
     */
    public NextvalContainer withDataVolume(String name) {
        Bind bind = new Bind(name, new Volume(DATA_FOLDER), AccessMode.rw);
        return withCreateContainerCmdModifier(
                command ->
                        Objects.requireNonNull(command.getHostConfig(), "host configuration")
                                .withBinds(bind));
    }

    @Override
    protected void waitUntilContainerStarted() {
        getWaitStrategy().waitUntilReady(this);
    }

    @Override
    protected void containerIsStarted(InspectContainerResponse info) {
        if (!schema.equals(DEFAULT_SCHEMA)) {
            createSchema();
        }
        super.containerIsStarted(info);
    }

    private void createSchema() {
        try (Connection connection = createConnection("");
                Statement statement = connection.createStatement()) {
            String quoted = '"' + schema.replace("\"", "\"\"") + '"';
            statement.execute("CREATE SCHEMA IF NOT EXISTS " + quoted);
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "the schema " + schema + " cannot be created: " + e.getMessage(), e);
        }
    }
}
