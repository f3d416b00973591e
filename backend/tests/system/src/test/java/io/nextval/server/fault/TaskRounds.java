package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import java.sql.SQLException;
import java.util.List;

/**
 * Statements that drop several objects or grant privileges on them. Each is atomic, is answered
 * once, and is in effect when it returns.
 */
final class TaskRounds {
    private static final String UNDEFINED = "42P01";
    private static final List<String> GRANTED = List.of("g.one", "g.two", "g.three");

    private TaskRounds() {}

    static void start(Rounds rounds, String url) throws SQLException {
        Sql.execute(url, "CREATE SCHEMA g");
        for (String name : GRANTED) {
            Sql.execute(url, "CREATE SEQUENCE " + name);
        }
        rounds.repeat("several", round -> several(url, round));
        rounds.repeat("schemas", round -> schema(url));
        rounds.repeat("grants", round -> grants(url, round));
    }

    /** A second execution would find the objects missing, and fail. */
    private static void several(String url, int round) throws SQLException {
        List<String> names = List.of("left" + round, "right" + round, "third" + round);
        for (String name : names) {
            Sql.execute(url, "CREATE SEQUENCE " + name);
        }
        String list = String.join(", ", names);
        assertThat(Sql.failure(url, "DROP SEQUENCE " + list + ", nobody").getSQLState())
                .isEqualTo(UNDEFINED);
        for (String name : names) {
            assertThat(Sql.next(url, name)).as("%s was not dropped", name).isEqualTo(1);
        }
        Sql.execute(url, "DROP SEQUENCE " + list);
        for (String name : names) {
            assertThat(Sql.failure(url, "SELECT NEXTVAL('" + name + "')").getSQLState())
                    .isEqualTo(UNDEFINED);
        }
    }

    /** Each user is new, so what it was granted comes from this round alone. */
    private static void grants(String url, int round) throws SQLException {
        String user = "user" + round;
        Sql.execute(url, "CREATE USER " + user);
        String list = String.join(", ", GRANTED);
        String oneMissing = "GRANT USAGE ON SEQUENCE " + list + ", nobody TO " + user;
        assertThat(Sql.failure(url, oneMissing).getSQLState()).isEqualTo(UNDEFINED);
        assertThat(granted(url, user)).isZero();
        Sql.execute(url, "GRANT USAGE ON SEQUENCE " + list + " TO " + user);
        assertThat(granted(url, user)).isEqualTo(GRANTED.size());
        Sql.execute(url, "REVOKE USAGE ON ALL SEQUENCES IN SCHEMA g FROM " + user);
        assertThat(granted(url, user)).isZero();
    }

    private static int granted(String url, String user) throws SQLException {
        return Rounds.count(
                url, "SELECT count(*) FROM nextval.grants WHERE grantee = '" + user + "'");
    }

    private static void schema(String url) throws SQLException {
        Sql.execute(url, "CREATE SCHEMA app");
        for (int i = 0; i < 4; i++) {
            Sql.execute(url, "CREATE SEQUENCE app.s" + i);
        }
        assertThat(Sql.failure(url, "DROP SCHEMA app").getSQLState()).isEqualTo("2BP01");
        for (int i = 0; i < 4; i++) {
            assertThat(Sql.next(url, "app.s" + i)).isEqualTo(1);
        }
        Sql.execute(url, "DROP SCHEMA app CASCADE");
        SQLException gone = Sql.failure(url, "CREATE SEQUENCE app.s0");
        // After a lost reply, the driver cannot know that the schema was missing at its first
        // attempt too (guarantee 8). A test kills one node in a round.
        if ("08007".equals(gone.getSQLState())) {
            gone = Sql.failure(url, "CREATE SEQUENCE app.s0");
        }
        assertThat(gone.getSQLState()).isEqualTo("3F000");
    }
}
