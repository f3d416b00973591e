package io.nextval.timeouts;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Applies {@link Timeouts#FACTOR} to JUnit's {@link Timeout} and to Awaitility. JUnit detects this
 * extension on the class path. JUnit cannot scale its own timeouts, so the extension turns them off
 * and enforces the annotation itself, with the same rules of inheritance.
 */
public final class ScaledTimeouts implements InvocationInterceptor {
    /** False if the user has turned timeouts off, for example for a debugger or the fuzzer. */
    private static final boolean ENABLED =
            !"disabled".equals(System.setProperty(Timeout.TIMEOUT_MODE_PROPERTY_NAME, "disabled"));

    static {
        ScaledWait.install();
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        run(invocation, method, inherited(context));
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        run(invocation, method, inherited(context));
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        run(invocation, method, findAnnotation(method.getExecutable(), Timeout.class));
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        run(invocation, method, findAnnotation(method.getExecutable(), Timeout.class));
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        run(invocation, method, findAnnotation(method.getExecutable(), Timeout.class));
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        run(invocation, method, findAnnotation(method.getExecutable(), Timeout.class));
    }

    /** The annotation of the test method, or else of the nearest class around it. */
    private static Optional<Timeout> inherited(ExtensionContext context) {
        return findAnnotation(context.getElement(), Timeout.class)
                .or(() -> context.getParent().flatMap(ScaledTimeouts::inherited));
    }

    private static void run(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            Optional<Timeout> annotation)
            throws Throwable {
        if (!ENABLED || annotation.isEmpty()) {
            invocation.proceed();
            return;
        }
        Timeout timeout = annotation.get();
        Duration limit =
                Timeouts.scaled(Duration.of(timeout.value(), timeout.unit().toChronoUnit()));
        if (timeout.threadMode() == Timeout.ThreadMode.SEPARATE_THREAD) {
            Assertions.assertTimeoutPreemptively(limit, invocation::proceed);
        } else {
            runInThisThread(invocation, method.getExecutable().getName(), limit);
        }
    }

    /** Interrupts the invocation at the limit, and then fails whatever its result is. */
    static void runInThisThread(Invocation<Void> invocation, String name, Duration limit)
            throws Throwable {
        Thread thread = Thread.currentThread();
        CompletableFuture<Boolean> expired =
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS);
        CompletableFuture<Boolean> interrupted =
                expired.thenApply(
                        late -> {
                            if (late) {
                                thread.interrupt();
                            }
                            return late;
                        });
        Throwable failure = null;
        try {
            invocation.proceed();
        } catch (Throwable e) {
            failure = e;
        }
        expired.complete(false);
        if (interrupted.join()) {
            Thread.interrupted(); // the next test runs in this thread
            throw new TimeoutException(name + " timed out after " + limit.toSeconds() + " s")
                    .initCause(failure);
        }
        if (failure != null) {
            throw failure;
        }
    }
}
