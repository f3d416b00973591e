package io.nextval.server.state.catalog;

import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlState;

import java.util.List;

/** The refusals of commands on schemas and tasks, in PostgreSQL's wording where it has one. */
final class CatalogRefusals {
    private CatalogRefusals() {}

    static Answer reservedSchema(String name) {
        return Refusals.rejected(
                SqlState.RESERVED_NAME,
                "unacceptable schema name \"" + name + "\"",
                name.startsWith("pg_")
                        ? "The prefix \"pg_\" is reserved for system schemas."
                        : "The name is reserved for a system schema.",
                "");
    }

    static Answer schemaExists(String name) {
        return Refusals.rejected(
                SqlState.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists", "", "");
    }

    static Answer unknownSchema(String name) {
        return Refusals.rejected(
                SqlState.UNDEFINED_SCHEMA, "schema \"" + name + "\" does not exist", "", "");
    }

    static Answer requiredSchema(String name) {
        return Refusals.rejected(
                SqlState.DEPENDENT_OBJECTS_EXIST,
                "cannot drop schema " + name + " because it is required by the database system",
                "",
                "");
    }

    static Answer tooManySchemas() {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "too many schemas: the limit is " + StateLimits.SCHEMAS_MAX,
                "",
                "Drop schemas that are not needed.");
    }

    /** {@code names} holds the first few of the {@code count} dependent sequences. */
    static Answer dependents(List<SchemaRef> schemas, long count, List<SequenceName> names) {
        StringBuilder detail = new StringBuilder();
        int named = Math.min(names.size(), StateLimits.DEPENDENTS_NAMED_MAX);
        for (SequenceName name : names.subList(0, named)) {
            detail.append(detail.isEmpty() ? "" : "\n")
                    .append("sequence ")
                    .append(name.qualified())
                    .append(" depends on schema ")
                    .append(name.schema());
        }
        if (count > named) {
            detail.append("\nand ").append(count - named).append(" other objects");
        }
        return Refusals.rejected(
                SqlState.DEPENDENT_OBJECTS_EXIST,
                schemas.size() == 1
                        ? "cannot drop schema "
                                + schemas.get(0).name()
                                + " because other objects depend on it"
                        : "cannot drop desired object(s) because other objects depend on them",
                detail.toString(),
                "Use DROP ... CASCADE to drop the dependent objects too.");
    }

    static Answer unknownTask(long id) {
        return Refusals.rejected(
                SqlState.TASK_CONFLICT,
                "the outcome of task " + id + " is not known any more",
                "Outcomes are kept for "
                        + StateLimits.TICKET_RETENTION_MILLIS / 1000
                        + " s of log time.",
                "Look at what there is, and repeat the statement if it is needed.");
    }
}
