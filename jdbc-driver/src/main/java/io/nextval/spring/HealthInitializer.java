package io.nextval.spring;

import io.nextval.client.reserve.IdReserves;
import io.nextval.numbering.numberer.Backlog;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Properties;
import java.util.logging.Logger;

/**
 * Adds the health indicator {@code nextval} to an application that has Actuator, and gives
 * Hibernate a {@code nextval.url} or its data source a wrapping URL. It also reports a wrapping URL
 * that lacks its prefix. Called by the thread that starts the application.
 *
 * <p>Spring Boot 4 has moved the health classes to another package, so one jar can implement both
 * only by reflection.
 */
public final class HealthInitializer
        implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final String BEAN = "nextvalHealthIndicator";
    private static final String PREFIX = "spring.jpa.properties.nextval.";
    private static final List<String> PACKAGES =
            List.of(
                    "org.springframework.boot.health.contributor.",
                    "org.springframework.boot.actuate.health.");

    /** Called by Spring Boot. */
    public HealthInitializer() {}

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        // Later, when all property sources are there.
        context.addBeanFactoryPostProcessor(new Registration(context));
    }

    private record Registration(ConfigurableApplicationContext context)
            implements BeanFactoryPostProcessor {
        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
            Binder settings = Binder.get(context.getEnvironment());
            String url = settings.bind(PREFIX + "url", String.class).orElse("");
            boolean enabled =
                    settings.bind("management.health.nextval.enabled", Boolean.class)
                            .orElse(
                                    settings.bind(
                                                    "management.health.defaults.enabled",
                                                    Boolean.class)
                                            .orElse(true));
            String wrapping =
                    settings.bind("spring.datasource.url", String.class).orElse("").strip();
            if (wrapping.contains("nextval.cluster=") && !wrapping.contains(":nextval:")) {
                Logger.getLogger("io.nextval.spring")
                        .severe(
                                "spring.datasource.url has the parameter nextval.cluster, but does not begin with jdbc:nextval:, so the database ignores it and issues its own ids. Insert nextval: after jdbc:");
            }
            for (String classes : PACKAGES) {
                if (enabled
                        && (!url.isBlank() || RoutingUrl.isOurs(wrapping))
                        && !beans.containsBean(BEAN)
                        && ClassUtils.isPresent(
                                classes + "HealthIndicator", context.getClassLoader())) {
                    ClusterHealth cluster =
                            url.isBlank()
                                    ? ClusterHealth.ofWrapping(wrapping, poolProperties(settings))
                                    : ClusterHealth.of(
                                            url.strip(),
                                            text(settings, "user"),
                                            text(settings, "password"));
                    beans.registerSingleton(
                            BEAN,
                            indicator(
                                    ClassUtils.resolveClassName(
                                            classes + "HealthIndicator", context.getClassLoader()),
                                    cluster,
                                    url.isBlank()));
                }
            }
        }

        private static Properties poolProperties(Binder settings) {
            Properties properties = new Properties();
            settings.bind(
                            "spring.datasource.hikari.data-source-properties",
                            Bindable.mapOf(String.class, String.class))
                    .ifBound(properties::putAll);
            return properties;
        }

        private static @Nullable String text(Binder settings, String name) {
            String text = settings.bind(PREFIX + name, String.class).orElse("").strip();
            return text.isEmpty() ? null : text;
        }
    }

    private static Object indicator(Class<?> type, ClusterHealth cluster, boolean wrapping) {
        InvocationHandler handler =
                (proxy, method, arguments) ->
                        method.isDefault()
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : switch (method.getName()) {
                                    case "equals" -> proxy == arguments[0];
                                    case "hashCode" -> System.identityHashCode(proxy);
                                    case "toString" -> BEAN;
                                    default -> health(method.getReturnType(), cluster, wrapping);
                                };
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }

    /**
     * Actuator leaves the status DEGRADED out of the overall one. So an instance stays in service
     * while it has ids in reserve, and an instance with a wrapping URL goes out of service only for
     * a wrong setting.
     */
    private static Object health(Class<?> health, ClusterHealth cluster, boolean wrapping)
            throws ReflectiveOperationException {
        String ofCluster = cluster.problem();
        Backlog.Summary documents = Backlog.ofJvm();
        String problem = ofCluster != null || documents == null ? ofCluster : documents.error();
        double reserve = IdReserves.shortestSeconds();
        boolean serves = wrapping ? !cluster.isMisconfigured() : reserve > 0 && documents == null;
        Object builder =
                health.getMethod("status", String.class)
                        .invoke(null, problem == null ? "UP" : serves ? "DEGRADED" : "DOWN");
        Method detail = builder.getClass().getMethod("withDetail", String.class, Object.class);
        if (problem != null) {
            detail.invoke(builder, "error", problem);
        }
        if (!Double.isNaN(reserve)) {
            detail.invoke(builder, "reserveSeconds", (long) reserve);
        }
        if (documents != null) {
            detail.invoke(builder, "waitingDocuments", documents.waiting());
            detail.invoke(builder, "refusedDocuments", documents.refused());
            detail.invoke(builder, "heldDocuments", documents.held());
            detail.invoke(builder, "unannouncedDocuments", documents.unannounced());
            detail.invoke(builder, "missingDocuments", documents.missing());
            detail.invoke(builder, "problems", documents.problems());
            detail.invoke(builder, "oldestWaitingSeconds", (long) documents.oldestSeconds());
        }
        return builder.getClass().getMethod("build").invoke(builder);
    }
}
