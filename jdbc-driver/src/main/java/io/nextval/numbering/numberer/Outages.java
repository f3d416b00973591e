package io.nextval.numbering.numberer;

import io.nextval.numbering.Log;
import io.nextval.numbering.SqlStates;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The actions that currently fail for a whole table. It logs them, and keeps them for health.
 * Thread-safe.
 */
final class Outages {
    private final Log log;
    private final Map<String, Throwable> causes = new ConcurrentHashMap<>();

    Outages(Log log) {
        this.log = log;
    }

    void failed(String action, Throwable cause) {
        causes.put(action, cause);
        log.failed(action, cause);
    }

    void succeeded(String action) {
        if (causes.remove(action) != null) {
            log.succeeded(action);
        }
    }

    boolean isEmpty() {
        return causes.isEmpty();
    }

    Backlog.Summary summary() {
        List<String> problems = new ArrayList<>();
        String error = null;
        for (Map.Entry<String, Throwable> each : causes.entrySet()) {
            String problem = Log.failure(each.getKey(), each.getValue());
            problems.add(problem);
            error = SqlStates.isOfSetup(each.getValue()) ? problem : error;
        }
        return new Backlog.Summary(0, 0, 0, 0, 0, 0, problems, error);
    }
}
