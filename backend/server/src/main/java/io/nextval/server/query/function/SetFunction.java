package io.nextval.server.query.function;

import io.nextval.jdbc.functions.value.ArrayTexts;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** A function in a select list that returns a row for each element of an array. */
public enum SetFunction {
    /** The elements. */
    UNNEST("unnest", 1, "text"),

    /** Their positions, from 1. */
    SUBSCRIPTS("generate_subscripts", 2, "int4"),

    /** Records of an element {@code x} and its position {@code n}, written as arrays. */
    EXPAND("_pg_expandarray", 1, "text");

    private final String sqlName;
    private final int arguments;
    private final String result;

    SetFunction(String sqlName, int arguments, String result) {
        this.sqlName = sqlName;
        this.arguments = arguments;
        this.result = result;
    }

    /** Returns the function that a query calls by this name, or null. */
    public static @Nullable SetFunction named(String name) {
        for (SetFunction function : values()) {
            if (function.sqlName.equalsIgnoreCase(name)) {
                return function;
            }
        }
        return null;
    }

    /** Returns the function that has this {@link #operatorName}, or null. */
    public static @Nullable SetFunction ofOperator(String name) {
        return name.endsWith("()") ? named(name.substring(0, name.length() - 2)) : null;
    }

    /** The name in a plan, where {@code unnest} is the table function. */
    public String operatorName() {
        return sqlName + "()";
    }

    int arguments() {
        return arguments;
    }

    String result() {
        return result;
    }

    /** Returns the value of each row. Arrays have one dimension. */
    public List<@Nullable Object> rows(@Nullable Object[] values) {
        List<@Nullable Object> rows = new ArrayList<>();
        if (values[0] == null || (this == SUBSCRIPTS && !String.valueOf(values[1]).equals("1"))) {
            return rows;
        }
        for (String element : ArrayTexts.elements(String.valueOf(values[0]))) {
            Long position = rows.size() + 1L;
            rows.add(
                    switch (this) {
                        case UNNEST -> element;
                        case SUBSCRIPTS -> position;
                        case EXPAND -> ArrayTexts.of(new @Nullable Object[] {element, position});
                    });
        }
        return rows;
    }
}
