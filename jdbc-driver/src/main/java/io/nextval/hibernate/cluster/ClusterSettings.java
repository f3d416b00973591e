package io.nextval.hibernate.cluster;

import io.nextval.numbering.ledger.UrlConnector;

import org.jspecify.annotations.Nullable;

import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

import javax.sql.DataSource;

/** The cluster's settings from the persistence properties: a URL or a DataSource, and a login. */
public record ClusterSettings(
        String url,
        @Nullable DataSource dataSource,
        @Nullable String user,
        @Nullable String password,
        SchemaAction schemaAction,
        int settleSeconds,
        boolean settlesInBackground) {
    static final String URL = "nextval.url";
    static final String USER = "nextval.user";
    static final String PASSWORD = "nextval.password";
    static final String DATA_SOURCE = "nextval.datasource";
    static final String SETTLE_INTERVAL = "nextval.settleInterval";
    static final String SETTLE_IN_BACKGROUND = "nextval.settleInBackground";

    /** A wrapping URL has these with the same prefix, so they are easily put in the wrong place. */
    private static final List<String> OF_THE_URL =
            List.of("reserveSequences", "reserveTime", "reserveMax", "failFastAfter");

    private static final List<String> ENTITIES_OWN =
            List.of(
                    "jakarta.persistence.nonJtaDataSource",
                    "jakarta.persistence.jtaDataSource",
                    "hibernate.connection.datasource");

    /**
     * Reads and checks the settings: either a URL or a DataSource, and nothing is looked up by a
     * name.
     */
    static ClusterSettings of(Map<String, Object> settings) {
        String url = text(settings.get(URL));
        Object source = settings.get(DATA_SOURCE);
        if ((url == null) == (source == null)) {
            throw ClusterErrors.setting(
                    (url == null ? "neither " : "both ")
                            + URL
                            + (url == null ? " nor " : " and ")
                            + DATA_SOURCE
                            + (url == null ? " is set" : " are set")
                            + "; @NextvalSequence requires exactly one of them. In Spring Boot, their names begin with spring.jpa.properties.");
        }
        for (String property : OF_THE_URL) {
            if (settings.containsKey("nextval." + property)) {
                throw ClusterErrors.setting(
                        "nextval.%1$s is no property of Hibernate; add %1$s to the cluster's URL"
                                .formatted(property));
            }
        }
        String user = text(settings.get(USER));
        String password = text(settings.get(PASSWORD));
        SchemaAction action = SchemaAction.of(settings);
        if (url != null) {
            if (!UrlConnector.isOfCluster(url)) {
                throw ClusterErrors.setting(URL + " must be " + UrlConnector.FORMS);
            }
            return new ClusterSettings(
                    url,
                    null,
                    user,
                    password,
                    action,
                    settleSeconds(settings),
                    inBackground(settings));
        }
        if (!(source instanceof DataSource dataSource)) {
            throw ClusterErrors.setting(
                    DATA_SOURCE
                            + " must be a javax.sql.DataSource object, but is a "
                            + source.getClass().getName()
                            + "; class names and JNDI names are not supported");
        }
        if (Stream.of(USER, PASSWORD).anyMatch(settings::containsKey)) {
            throw ClusterErrors.setting(
                    USER
                            + " and "
                            + PASSWORD
                            + " apply only to "
                            + URL
                            + "; set the credentials on the DataSource instead");
        }
        if (ENTITIES_OWN.stream().anyMatch(each -> settings.get(each) == dataSource)) {
            throw ClusterErrors.setting(
                    DATA_SOURCE
                            + " is the DataSource of the entities; sharing a pool can deadlock,"
                            + " because an id is drawn while the entity's connection is held."
                            + " Use "
                            + URL
                            + ", which needs no pool");
        }
        return new ClusterSettings(
                "",
                dataSource,
                null,
                null,
                action,
                settleSeconds(settings),
                inBackground(settings));
    }

    private static int settleSeconds(Map<String, Object> settings) {
        String seconds = text(settings.get(SETTLE_INTERVAL));
        if (seconds != null && !seconds.matches("[0-9]{1,8}")) {
            throw ClusterErrors.setting(
                    SETTLE_INTERVAL
                            + " must be a number of seconds, or 0 to turn it off, but is "
                            + seconds);
        }
        return seconds == null ? 60 : Integer.parseInt(seconds);
    }

    private static boolean inBackground(Map<String, Object> settings) {
        String value = text(settings.get(SETTLE_IN_BACKGROUND));
        if (value != null && !value.matches("(?i)true|false")) {
            throw ClusterErrors.setting(
                    SETTLE_IN_BACKGROUND + " must be true or false, but is " + value);
        }
        return Boolean.parseBoolean(value);
    }

    void putLogin(Properties properties) {
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
    }

    /** Without the password, and without what follows the URL's question mark. */
    @Override
    public String toString() {
        int question = url.indexOf('?');
        return "ClusterSettings[" + (question < 0 ? url : url.substring(0, question)) + ']';
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null || value.toString().isBlank() ? null : value.toString().strip();
    }
}
