package io.nextval.server.execution.statements;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.statements.reply.QueryProgram;
import io.nextval.server.query.CatalogQueries;
import io.nextval.server.query.Description;
import io.nextval.server.query.run.SessionInfo;
import io.nextval.server.status.ClusterStatusCollector;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.Frame;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Passes catalog queries to the query engine and limits how many run, so that they never delay
 * draws. Thread-safe; never blocks.
 */
final class QueryLimiter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueryLimiter.class);
    private static final int RUNNING_MAX = ServerLimits.QUERIES_RUNNING.asInt();
    private static final int DESCRIBERS = 2;

    private final CatalogQueries engine;
    private final Semaphore running = new Semaphore(RUNNING_MAX);
    private final ThreadPoolExecutor describers;

    QueryLimiter(ClusterView view, ClusterStatusCollector clusterStatus) {
        this.engine = new CatalogQueries(view, clusterStatus);
        this.describers =
                new ThreadPoolExecutor(
                        DESCRIBERS,
                        DESCRIBERS,
                        1,
                        TimeUnit.MINUTES,
                        new ArrayBlockingQueue<>(ServerLimits.QUERIES_WAITING.asInt()),
                        DaemonThreads.named("query-describer"));
        describers.allowCoreThreadTimeOut(true);
    }

    /** Loads the classes that the first query would load. */
    void warmUp() {
        try {
            describers.execute(
                    () -> {
                        try {
                            engine.warmUp();
                        } catch (RuntimeException | Error e) {
                            if (!describers.isShutdown()) {
                                LOG.error("the warm-up of the query engine failed", e);
                            }
                        }
                    });
        } catch (RejectedExecutionException e) {
            // The node is already closing.
        }
    }

    /** The result or the failure of a query; the future never completes exceptionally. */
    CompletableFuture<Frame> run(
            Statement statement, List<@Nullable Object> parameters, SessionInfo session) {
        if (!running.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    FailureFrames.overloaded(RUNNING_MAX + " catalog queries are already running"));
        }
        CompletableFuture<Frame> answered;
        try {
            answered = engine.run(statement, parameters, session).thenApply(result -> result);
        } catch (RuntimeException | Error e) {
            answered = CompletableFuture.failedFuture(e);
        }
        return answered.handle(
                (frame, problem) -> {
                    running.release();
                    return problem == null ? frame : FailureFrames.of(problem);
                });
    }

    /** The plan or the failure of a query; the future never completes exceptionally. */
    CompletableFuture<Frame> program(Statement statement, SessionInfo session) {
        CompletableFuture<Frame> program = new CompletableFuture<>();
        try {
            describers.execute(() -> program.complete(describe(statement, session)));
        } catch (RejectedExecutionException e) {
            program.complete(
                    FailureFrames.overloaded("too many queries are waiting to be planned"));
        }
        return program;
    }

    private Frame describe(Statement statement, SessionInfo session) {
        try {
            Description described = engine.describe(statement, session);
            return QueryProgram.of(statement, described.columns(), described.parameterTypes());
        } catch (SqlException | RuntimeException | Error e) {
            return FailureFrames.of(e);
        }
    }

    @Override
    public void close() {
        describers.shutdownNow();
        engine.close();
    }
}
