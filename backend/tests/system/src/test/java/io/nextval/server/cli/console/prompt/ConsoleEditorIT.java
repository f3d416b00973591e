package io.nextval.server.cli.console.prompt;

import static io.nextval.server.cli.console.prompt.TypedConsole.CTRL_D;
import static io.nextval.server.cli.console.prompt.TypedConsole.PROMPT;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.connect.Target;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The console's edit command, with a shell script as the editor, on an embedded node. */
@Timeout(240)
@Tag("thorough")
final class ConsoleEditorIT {
    private static final Target MEMORY = Target.of("jdbc:nextval:mem:console-editor", null, null);

    @TempDir private Path directory = Path.of("");

    @Test
    void editsAndRunsTheLastStatement() throws Exception {
        try (TypedConsole console =
                console(
                        "sed s/41/42/ \"$1\" >seen; cat seen >\"$1\"; ls -l \"$1\" >mode; printf %s \"$1\" >name")) {
            console.see(PROMPT).type("SELECT 41 AS n;\r").see("(1 row)");
            console.see(PROMPT).type("\\e\r").see(PROMPT);
            assertThat(console.screen()).contains(" 42\n(1 row)");
            console.type("\\s\r").see("SELECT 42 AS n;\n");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
        assertThat(directory.resolve("mode")).content().startsWith("-rw-------");
        assertThat(Path.of(Files.readString(directory.resolve("name")))).doesNotExist();
    }

    @Test
    void editsAnUnfinishedStatementAndLeavesAnUnfinishedRestAtThePrompt() throws Exception {
        try (TypedConsole console =
                console("echo '+ 1 AS n;' >>\"$1\"; echo 'SELECT 7' >>\"$1\"")) {
            console.see(PROMPT).type("SELECT\r").see("nextval-> ").type("2 \\e\r");
            console.see(" 3\n(1 row)").see("SELECT 7").type(" AS m;\r").see(" 7\n(1 row)");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }

    @Test
    void drawsNothingUnlessTheEditorSavesAndSucceeds() throws Exception {
        try (TypedConsole console = console("exit 0")) {
            console.see(PROMPT).type("CREATE SEQUENCE unsaved; SELECT nextval('unsaved');\r");
            console.see(" 1\n(1 row)").see(PROMPT).type("\\e\r").see(PROMPT);
            editor("touch \"$1\"; exit 3");
            console.type("\\e\r").see("exited with code 3").see(PROMPT);
            editor("touch \"$1\"");
            console.type("\\edit\r").see(" 2\n(1 row)").see(PROMPT);
            editor("exit 0");
            console.type("SELECT nextval('unsaved') \\e\r").see(PROMPT).see("nextval('unsaved')");
            console.type(";\r").see(" 3\n(1 row)").see(PROMPT).type(CTRL_D).awaitEnd();
        }
    }

    @Test
    void editsAFileAtALine() throws Exception {
        Path file = directory.resolve("my $file.sql");
        try (TypedConsole console = console("echo \"SELECT '$1' AS line;\" >\"$2\"")) {
            console.see(PROMPT).type("\\e '" + file + "' 12\r").see(" +12\n(1 row)");
            console.see(PROMPT).type("\\e a.sql b.sql\r").see("'b.sql' is not a line number");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
        assertThat(file).hasContent("SELECT '+12' AS line;");
    }

    @Test
    void startsNoEditorFromQuotesCommentsOrFiles() throws Exception {
        Path script = Files.write(directory.resolve("script.sql"), List.of("\\e"));
        try (TypedConsole console = console("touch started")) {
            console.see(PROMPT).type("SELECT 'a \\e\r").see("nextval'> ").type("' -- \\e\r");
            console.see("nextval-> ").type(";\r").see("(1 row)");
            console.see(PROMPT).type("\\echo one \\e\r").see("\none \\e\n");
            console.see(PROMPT).type("\\i " + script + "\r").see("works only at the prompt");
            console.see(PROMPT).type(CTRL_D).awaitEnd();
        }
        assertThat(directory.resolve("started")).doesNotExist();
    }

    private TypedConsole console(String script) throws IOException, SQLException {
        return new TypedConsole(
                MEMORY, null, Map.of("EDITOR", "sh '" + editor(script) + "'", "VISUAL", "false"));
    }

    private Path editor(String script) throws IOException {
        return Files.write(directory.resolve("editor"), List.of("cd '" + directory + "'", script));
    }
}
