package io.nextval.server.endpoint.http.api;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The parameters {@code series} and {@code on_date} of a request, as named arguments of a SQL call.
 * Both are bound as parameters, and the cluster validates them.
 */
record CounterArguments(@Nullable String series, @Nullable String date) {
    static final String SERIES = "series";
    static final String DATE = "on_date";

    static CounterArguments of(Parameters parameters) throws SQLException {
        return new CounterArguments(parameters.nonEmptyText(SERIES), parameters.nonEmptyText(DATE));
    }

    boolean isEmpty() {
        return series == null && date == null;
    }

    /**
     * Prepares a call with these arguments after its others.
     *
     * @param call the function and its other arguments, without the closing parenthesis
     * @param values the values of the parameters in {@code call}
     */
    PreparedStatement prepare(Connection connection, String call, String... values)
            throws SQLException {
        List<String> all = values(values);
        PreparedStatement statement = connection.prepareStatement(sql(call));
        for (int i = 0; i < all.size(); i++) {
            statement.setString(i + 1, all.get(i));
        }
        return statement;
    }

    String sql(String call) {
        return "SELECT "
                + call
                + (series == null ? "" : ", series => ?")
                + (date == null ? "" : ", on_date => ?")
                + ")";
    }

    List<String> values(String... first) {
        List<String> all = new ArrayList<>(Arrays.asList(first));
        Collections.addAll(all, series, date);
        all.removeIf(Objects::isNull);
        return all;
    }
}
