package io.nextval.server.query;

import io.nextval.wire.program.ResultColumn;

import java.util.List;

/**
 * The shape of a statement, known without running it.
 *
 * @param columns labels and types of its result
 * @param parameterTypes type of each {@code ?}, inferred from its use; text by default
 */
public record Description(List<ResultColumn> columns, List<String> parameterTypes) {
    public Description {
        columns = List.copyOf(columns);
        parameterTypes = List.copyOf(parameterTypes);
    }
}
