package io.nextval.server.cli.console.prompt;

import static io.nextval.server.cli.console.prompt.TypedConsole.CTRL_D;
import static io.nextval.server.cli.console.prompt.TypedConsole.PROMPT;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.connect.Target;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** The console's catalog queries, on an embedded node. */
@Timeout(240)
@Tag("thorough")
final class ConsoleCatalogIT {
    private static final Target MEMORY = Target.of("jdbc:nextval:mem:console-catalog", null, null);

    @Test
    void listsAndDescribesSequencesAndSchemas() throws Exception {
        try (TypedConsole console = new TypedConsole(MEMORY, null)) {
            console.see(PROMPT).type("CREATE SEQUENCE listed_a START 7;\r").see("SEQUENCE\n");
            console.see(PROMPT).type("CREATE SEQUENCE listed_b AS integer;\r").see("SEQUENCE\n");
            console.see(PROMPT).type("\\ds listed_*\r").see("List of sequences\n");
            console.see(" Schema ").see("public | listed_a").see("public | listed_b");
            console.see("(2 rows)").see(PROMPT).type("\\ds *D_B\r").see("listed_b").see("(1 row)");
            console.see(PROMPT).type("\\d listed_a\r").see("Sequence \"public.listed_a\"\n");
            console.see("Start").see("Cycles?").see(" 7 |").see("| strict ").see("(1 row)");
            console.see(PROMPT).type("\\d none\r").see("Did not find any sequence named \"none\".");
            console.see(PROMPT).type("\\dn\r").see("List of schemas\n").see("public");
            console.see("(1 row)").see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }

    @Test
    void listsCommentsExpandsWideResultsAndEndsAStatementAtBackslashG(@TempDir Path directory)
            throws Exception {
        Path file = directory.resolve("result");
        try (TypedConsole console = new TypedConsole(MEMORY, null)) {
            console.see(PROMPT)
                    .type("CREATE SEQUENCE plus START 71 \\g\r")
                    .see("CREATE SEQUENCE\n");
            console.see(PROMPT).type("COMMENT ON SEQUENCE plus IS 'of orders';\r").see("COMMENT\n");
            console.see(PROMPT).type("SELECT nextval('plus')\r").see("nextval-> ");
            console.type("\\g\r").see(" 71\n").see(PROMPT).type("\\g\r").see(" 72\n");
            console.see(PROMPT).type("\\g " + file + "\r").see(PROMPT);
            assertThat(file).content().contains(" 73\n");
            console.type("\\g |cat\r").see("pipes are not supported");

            console.see(PROMPT).type("\\x auto\r").see("Expanded display is used automatically.");
            console.see(PROMPT).type("\\ds+ plus\r").see("Description").see(" 73 | of orders\n");
            console.see(PROMPT).type("SELECT * FROM nextval.sequences;\r").see("-[ RECORD 1 ]");
            console.see(PROMPT).type("\\x\r").see("Expanded display is off.");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }

    @Test
    void listsUsersAndPrivileges() throws Exception {
        try (TypedConsole console = new TypedConsole(MEMORY, null)) {
            console.see(PROMPT)
                    .type("CREATE USER du_app; CREATE USER du_boss SUPERUSER; CREATE USER du_eye;")
                    .type("GRANT pg_monitor TO du_eye; CREATE SEQUENCE dp_a; CREATE SEQUENCE dp_b;")
                    .type("ALTER SEQUENCE dp_a OWNER TO du_boss;")
                    .type("GRANT USAGE, SELECT ON SEQUENCE dp_a TO du_app; \\format csv\r")
                    .see("Output format is csv.");
            console.see(PROMPT).type("\\du du_*\r").see(PROMPT);
            assertThat(console.screen())
                    .contains(
                            """
                            Role name,Attributes,Member of
                            du_app,,
                            du_boss,Superuser,
                            du_eye,,pg_monitor
                            """);
            console.type("\\dp public.dp_?\r")
                    .see(
                            """
                            Schema,Name,Type,Access privileges
                            public,dp_a,sequence,"du_boss=rwU/du_boss, du_app=rU/du_boss"
                            public,dp_b,sequence,
                            """);
            console.see(PROMPT).type("\\format table\r").see("Output format is table.");
            console.see(PROMPT).type("\\du\r").see("List of roles\n").see("du_app");
            console.see(PROMPT).type("\\z\r").see("Access privileges\n").see("dp_a");
            console.see(PROMPT).type("\\dp none\r").see("(0 rows)");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }

    @Test
    void completesNamesOfSequences() throws Exception {
        try (TypedConsole console = new TypedConsole(MEMORY, null)) {
            console.see(PROMPT).type("CREATE SEQUENCE completed_here;\r").see("SEQUENCE\n");
            console.see(PROMPT).type("SELECT nextval('compl").tabUntil("eted_here");
            console.type("') AS drawn;\r").see(" drawn \n").see("(1 row)");
            console.see(PROMPT).type("DROP SEQUENCE compl").tabUntil("eted_here").type(";\r");
            console.see("DROP SEQUENCE\n").see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }

    @Test
    void completesStatementsAboutNodes() throws Exception {
        try (TypedConsole console = new TypedConsole(MEMORY, null)) {
            console.see(PROMPT).type("EXPLAIN ALTER CLUSTER REM").tabUntil("OVE NODE ");
            console.tabUntil("embedded").type(";\r").see("embedded is the only node");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }

    @Test
    void completesViewsAndTheStatementsAboutUsers() throws Exception {
        try (TypedConsole console = new TypedConsole(MEMORY, null)) {
            console.see(PROMPT)
                    .type("select id from nextval.nod")
                    .tabUntil("es ")
                    .type(";\r")
                    .see("embedded");
            console.see(PROMPT)
                    .type("select count(*) from pg_namesp")
                    .tabUntil("ace ")
                    .type(";\r")
                    .see("(1 row)");
            console.see(PROMPT)
                    .type("create us")
                    .tabUntil("er ")
                    .type("completer;\r")
                    .see("CREATE");
            console.see(PROMPT)
                    .type("create sequence kept kee")
                    .tabUntil("p ")
                    .type("keys '1 day';\r")
                    .see("CREATE SEQUENCE\n");
            console.see(PROMPT)
                    .type("gra")
                    .tabUntil("nt ")
                    .type("usage on sequence kept to completer;\r")
                    .see("GRANT\n");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }

    @Test
    void completesAndDescribesSeries() throws Exception {
        try (TypedConsole console = new TypedConsole(MEMORY, null)) {
            console.see(PROMPT)
                    .type("create sequence yearly with seri")
                    .tabUntil("es ")
                    .type("per y")
                    .tabUntil("ear ");
            console.type("starti")
                    .tabUntil("ng ")
                    .type("month 4 form")
                    .tabUntil("at ")
                    .type("'{YYYY}-{N:2}';\r")
                    .see("CREATE SEQUENCE\n");
            console.see(PROMPT)
                    .type("select nextc")
                    .tabUntil("ode")
                    .type("('yearly', s")
                    .tabUntil("eries => ");
            console.type("'a, (b', o")
                    .tabUntil("n_date => ")
                    .type("'2026-03-31', ")
                    .tabUntil("key => ")
                    .type("'k');\r")
                    .see("2025-01");
            console.see(PROMPT)
                    .type("alter sequence yearly clo")
                    .tabUntil("se ")
                    .type("bef")
                    .tabUntil("ore ")
                    .type("'2025-01-01';\r")
                    .see("ALTER SEQUENCE\n");
            console.see(PROMPT)
                    .type("select period_end from nextval.ser")
                    .tabUntil("ies ")
                    .type(";\r")
                    .see("2026-03-31");
            console.see(PROMPT)
                    .type("\\d yearly\r")
                    .see("Series, period and format")
                    .see("{YYYY}-{N:2}");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }
}
