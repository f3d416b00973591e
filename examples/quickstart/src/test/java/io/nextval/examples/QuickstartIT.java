package io.nextval.examples;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

@Timeout(120)
final class QuickstartIT {
    @Test
    void printsTheFirstOrderNumber() throws SQLException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream before = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Quickstart.main(new String[] {"jdbc:nextval:mem:quickstart"});
        } finally {
            System.setOut(before);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("order 1\n");
    }

    @Test
    void theReadmesSqlReturnsTheTextInItsComment() throws IOException, SQLException {
        Path readme = Path.of(System.getProperty("basedir", "."), "../../README.md");
        List<String> lines = Files.readAllLines(readme);
        int first = lines.indexOf("```sql") + 1;
        assertThat(lines.get(first + 3)).isEqualTo("```");
        try (Connection connection = DriverManager.getConnection("jdbc:nextval:mem:readme");
                Statement statement = connection.createStatement()) {
            statement.execute(lines.get(first));
            try (ResultSet row = statement.executeQuery(lines.get(first + 1))) {
                assertThat(row.next()).isTrue();
                assertThat("-- " + row.getString(1)).isEqualTo(lines.get(first + 2));
            }
        }
    }
}
