package io.nextval.jdbc.metadata;

import java.util.List;

/** The sequence functions, as DatabaseMetaData reports them. */
enum CatalogFunction {
    CURRVAL(
            "returns the value that this session last drew from or set on the sequence",
            List.of("regclass")),
    LASTVAL("returns the value that this session last drew from any sequence", List.of()),
    NEXTCODE(
            "draws the next value and returns it in the sequence's format; takes the optional named arguments series, on_date and key",
            List.of("regclass")),
    NEXTVAL("draws the next value", List.of("regclass")),
    NUMBER_FOR(
            "returns the number of an idempotency key, drawing one if the key is new",
            List.of("regclass", "text")),
    PEEKCODE(
            "returns the next text without drawing it; takes the optional named arguments series and on_date",
            List.of("regclass")),
    SETVAL("sets the last value", List.of("regclass", "int8")),
    SETVAL_CALLED(
            "sets the last value, or the next value if is_called is false",
            List.of("regclass", "int8", "bool"));

    private final String remarks;

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes it
    private final List<String> parameters;

    CatalogFunction(String remarks, List<String> parameters) {
        this.remarks = remarks;
        this.parameters = parameters;
    }

    String functionName() {
        return this == SETVAL_CALLED ? "setval" : specificName();
    }

    /** Tells those of one name apart. */
    String specificName() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }

    String returnType() {
        return this == NEXTCODE || this == PEEKCODE ? "text" : "int8";
    }

    String remarks() {
        return remarks;
    }

    /** Type names; {@code regclass} is the name of a sequence as a text. */
    List<String> parameters() {
        return parameters;
    }
}
