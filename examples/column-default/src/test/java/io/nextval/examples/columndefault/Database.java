package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/** A database, as one role sees it. Each call has a connection of its own. */
record Database(Server server, String name, String role) {
    Database as(String other) {
        return new Database(server, name, other);
    }

    String uri() {
        return "postgresql://127.0.0.1:%d/%s?user=%s".formatted(server.port(), name, role);
    }

    Session connect() throws SQLException {
        return new Session(DriverManager.getConnection("jdbc:" + uri()));
    }

    void execute(String sql) throws SQLException {
        try (Session session = connect()) {
            session.execute(sql);
        }
    }

    String text(String sql) throws SQLException {
        try (Session session = connect()) {
            return String.join("\n", session.texts(sql));
        }
    }

    long number(String sql) throws SQLException {
        return Long.parseLong(text(sql));
    }

    List<Long> insert(long rows) throws SQLException {
        try (Session session = connect()) {
            return session.insert(rows);
        }
    }

    void refill() throws SQLException {
        execute("CALL id_reserve.refill()");
    }

    /** Returns the size of the reserve of the only sequence. */
    long idsLeft() throws SQLException {
        return number("SELECT ids_left FROM id_reserve.status");
    }

    void refuses(String sql, String sqlState, String reason) {
        assertThatThrownBy(() -> execute(sql), "%s", sql)
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(sqlState));
    }
}
