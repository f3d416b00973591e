package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.Setting;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

@Timeout(60)
final class LauncherTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        Streams streams =
                new Streams(
                        new BufferedReader(new StringReader("")),
                        new PrintWriter(out),
                        new PrintWriter(err));
        return new Launcher(streams).run(args);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                     | a command is missing; see nextval --help",
                "statu                  | did you mean status?; see nextval --help",
                "server --lisen=h:1     | did you mean --listen?; see nextval server --help",
                "server --listen        | Missing required parameter for option '--listen'",
                "server --id=a --id=b   | option '--id' (ID) should be specified only once",
                "server --data=/n1 --listen=7650 | bad value '7650' for --listen: the port is missing",
                "server --data=/n1 --peers=n2=h:1 | this node's id n1 is not among the peers",
                "server --config=absent | the configuration file absent does not exist",
                "demo --nodes=0         | bad value '0' for --nodes; allowed: 1 to 9",
                "sql h:1 --password=x   | this option takes no value",
                "sql jdbc:x://h -f      | Missing required parameter for option '--file'",
                "sql jdbc:x://h         | bad URL 'jdbc:x://h'; allowed: jdbc:nextval://HOST:PORT",
                "sql h:1 --format=xml   | Invalid value for option '--format'",
                "sql h:1 --on-error=x   | Invalid value for option '--on-error'",
                "sql h:1 -f absent      | the file absent does not exist",
                "sql h:1 -W             | there is no terminal to ask for the password",
                "sql h:1/a?usr=b        | did you mean 'user'?",
                "sql h:99999            | the port '99999' of 'h:99999' is not a number from 1 to 65535",
                "status jdbc:x://h:1     | bad URL 'jdbc:x://h:1'; allowed: jdbc:nextval://HOST:PORT",
                "bench --threads=0      | bad value '0' for --threads; allowed: 1 to 10000",
                "bench --rows=0         | bad value '0' for --rows",
                "dump h:1 --margin=-1   | bad value '-1' for --margin; allowed: 0 or more",
                "dump h:1 -o no/a.sql   | cannot write to no/a.sql: there is no directory",
                "recover                | Missing required option: '--data=DIR'",
                "recover --data=. --margin=-1 | bad value '-1' for --margin",
                "recover --data=. --margin=x  | bad value 'x' for --margin",
                "status --watch=x       | 'x' is not between 0.5 and 86400 seconds",
                "status --watch 0.1     | '0.1' is not between 0.5 and 86400 seconds",
                "help statu             | there is no command 'statu'"
            })
    void refusesWrongUsageInOneLineWithExitCode2(String line, String message) {
        String[] args = line.isEmpty() ? new String[0] : line.split(" ", -1);
        assertThat(run(args)).isEqualTo(2);
        assertThat(err.toString()).startsWith("nextval: ").contains(message).hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void showsAStackTraceOnlyWhenAskedTo() {
        assertThat(run("status", "--verbose", "jdbc:other://h:1")).isEqualTo(2);
        assertThat(err.toString()).contains("StartupException").contains("\tat ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server",
                "demo",
                "sql",
                "status",
                "bench",
                "ranges",
                "import",
                "dump",
                "reconcile",
                "recover",
                "prepare",
                "version",
                "help"
            })
    void everyCommandHasHelp(String command) {
        assertThat(run(command, "--help")).isZero();
        assertThat(out.toString()).startsWith("Usage: nextval " + command);
        String first = out.toString();
        out.getBuffer().setLength(0);
        assertThat(run("help", command)).isZero();
        assertThat(out.toString()).isEqualTo(first);
    }

    @Test
    void helpGroupsTheCommandsByTask() {
        assertThat(run("--help")).isZero();
        String help = out.toString();
        String commands = help.substring(0, help.indexOf("Options:"));
        assertThat(
                        Pattern.compile("(?m)^[A-Z].*:$|(?<=^  )[a-z]+")
                                .matcher(commands)
                                .results()
                                .map(MatchResult::group)
                                .collect(Collectors.joining(" ")))
                .isEqualTo(
                        "Try Nextval and run SQL: demo sql"
                                + " Number invoices: attach number audit"
                                + " Take over existing sequences: ranges import"
                                + " Run a cluster: server status bench prepare"
                                + " Back up and restore: dump restore recover reconcile"
                                + " Other commands: version help");
        assertThat(help).containsSubsequence("Options:", "Exit codes:");
    }

    @Test
    void helpOfTheServerNamesEverySetting() {
        assertThat(run("server", "--help")).isZero();
        assertThat(out.toString())
                .contains(List.of(Setting.values()).stream().map(Setting::option).toList())
                .contains("127.0.0.1:7650")
                .doesNotContain("exit-with-parent");
    }

    @Test
    void printsTheVersionOfTheBuild() {
        assertThat(run("version")).isZero();
        assertThat(out.toString()).matches("nextval [0-9]+\\.[0-9]+\\.[0-9]+.* \\(Java .*\\)\\s*");
    }

    @Test
    void takesTheVersionOptionOfOtherTools() {
        assertThat(run("--version")).isZero();
        assertThat(out.toString()).startsWith("nextval ");
    }

    @Test
    void endsWithExitCode4IfNoNodeOfTheUrlAnswers() {
        assertThat(run("sql", "127.0.0.1:1", "-c", "SELECT 1")).isEqualTo(4);
        assertThat(err.toString())
                .startsWith("nextval: cannot connect to jdbc:nextval://127.0.0.1:1: ")
                .endsWith("(08001)" + System.lineSeparator())
                .hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void reportsWhichNodesAreUnreachable() {
        assertThat(run("status", "jdbc:nextval://127.0.0.1:1")).isEqualTo(1);
        assertThat(err.toString())
                .startsWith(
                        "nextval: cannot connect to any node of the URL (127.0.0.1:1:"
                                + " Connection refused");
    }

    /** No driver accepts these URLs, so nothing is contacted. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:p6spy:oracle:thin:u/Hidden@127.0.0.1/db",
                "jdbc:oracle:thin:u/Hidden;a=b@127.0.0.1/db",
                "jdbc:oracle:thin:u/a@Hidden=b@127.0.0.1/db",
                "jdbc:oracle:thin:u/Hidden",
                "jdbc:db2://127.0.0.1:50000/db:password=a@Hidden;",
                "jdbc:x://u:Hidden?a=b@127.0.0.1/db",
                "jdbc:x://u:a@Hidden/b@127.0.0.1/db",
                "jdbc:x://u:Hidden/db",
                "jdbc:x:127.0.0.1,u,Hidden",
                "jdbc:nextval:x://u:Hidden@127.0.0.1/db;password=Hidden",
                "postgres://u:Hidden@127.0.0.1/db",
                "u/Hidden@127.0.0.1/db",
                "host=127.0.0.1 password=Hidden"
            })
    void printsNoPasswordOfAUrl(String url) {
        String cluster = "jdbc:nextval:mem:unused";
        assertThat(run("import", "--from", url, "--to", cluster, "--verbose")).isNotZero();
        assertThat(run("sql", url, "-c", "SELECT 1", "--verbose")).isNotZero();
        assertThat(run("status", url, "--verbose")).isNotZero();
        assertThat(run("version", url)).isNotZero();
        assertThat(out.toString() + err).contains("nextval: ").doesNotContain("Hidden");
    }
}
