package io.nextval.server.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.fixtures.ThreeNodes;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** The web page of a cluster of three nodes, in a headless Chromium, as its users see it. */
@Tag("thorough")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PageIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<String> NASTY =
            List.of(
                    "<script>alert(1)</script>",
                    "\"><img src=x onerror=document.title='caught'>",
                    "</td></table><b onmouseover=alert(2)>",
                    "&lt;i&gt; ${7*7} 'quoted'");

    @TempDir static Path directory;
    private ThreeNodes nodes;
    private Browser browser;

    @BeforeAll
    void open() throws Exception {
        if (!Browser.isHere()) {
            System.err.println(
                    "=== PAGE NOT TESTED IN A BROWSER: there are no chromium and chromedriver ===");
        }
        Assumptions.assumeTrue(Browser.isHere(), "no browser");
        nodes = new ThreeNodes(directory.resolve("nodes"));
        browser = new Browser(directory.resolve("profile"));
        try (Connection connection = DriverManager.getConnection(nodes.url(1));
                Statement statement = connection.createStatement()) {
            for (String name : NASTY) {
                String quoted = '"' + name.replace("\"", "\"\"") + '"';
                statement.execute("CREATE SEQUENCE " + quoted);
                statement.execute("COMMENT ON SEQUENCE " + quoted + " IS '<script>'");
            }
            for (int i = 0; i < 60; i++) {
                statement.execute("CREATE SEQUENCE item_" + i);
            }
            statement.execute("CREATE SEQUENCE exact START 9007199254740993");

            statement.execute(
                    "CREATE SEQUENCE bills MAXVALUE 1000 WITH SERIES PER YEAR STARTING MONTH 4 FORMAT '<i>{YY}/{N:4}'");
            for (int i = 1; i <= 60; i++) {
                statement.execute(
                        "SELECT setval('bills', "
                                + i
                                + ", series => 'tenant "
                                + i
                                + "', on_date => '2026-04-01')");
            }
            statement.execute(
                    "SELECT setval('bills', 850, series => '<img src=x>', on_date => '2026-04-01')");
            statement.execute("CREATE SEQUENCE from_memory CACHE 1000 ORDER");
            statement.executeQuery("SELECT NEXTVAL('from_memory')").close();
            statement.execute("CREATE SEQUENCE scarce MAXVALUE 100");
            statement.executeQuery("SELECT NEXTVAL('exact')").close();
            statement.executeQuery("SELECT NEXTVAL('scarce') FROM generate_series(1, 95)").close();
        }
    }

    @AfterAll
    void close() throws Exception {
        if (browser != null) {
            browser.close();
        }
        if (nodes != null) {
            nodes.close();
        }
    }

    @BeforeEach
    void openPage() {
        browser.screen(1280, 900, false);
        browser.open("http://" + nodes.node(1).httpAddress() + "/");
        awaitText("#nodes tbody", "n3");
        awaitText("#sequences tbody", "public.");
    }

    private void awaitText(String selector, String part) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(browser.text(selector)).contains(part));
    }

    /** How often the page has asked for sequences. */
    private int updates() {
        return Integer.parseInt(
                browser.run(
                        "return performance.getEntriesByType('resource')"
                                + ".filter(e => e.name.includes('sequences')).length"));
    }

    private void search(String text) {
        browser.run("document.getElementById('search').focus()");
        browser.press(text);
    }

    @Test
    void showsClusterHealthAndAdvice() {
        awaitText("#verdict", "public.scarce will be exhausted in");
        assertThat(browser.text("#verdict")).contains("raise its MAXVALUE");
        awaitText("#tolerance", "The cluster tolerates 1 more node failure");
        assertThat(browser.text("#nodes thead")).contains("Catalog", "Group 1", "Group 3");
        assertThat(browser.text("#nodes tbody")).contains("n1", "n2", "★ leader", "✓ follower");
        awaitText("#events", "CREATE SEQUENCE public.scarce");
        // A change of leader in between splits the run of creations.
        assertThat(browser.text("#events"))
                .containsPattern("and \\d+ more like it")
                .contains("node n2 started");
    }

    @Test
    void showsUserSuppliedNamesAsPlainText() {
        search("public");
        for (String name : NASTY) {
            browser.run("const s = document.getElementById('search'); s.value = ''; s.focus()");
            browser.press(name);
            awaitText("#found", "1 of ");
            awaitText("#sequences tbody", "public." + name);
        }
        assertThat(browser.run("return document.querySelectorAll('main script, main img').length"))
                .isEqualTo("0");
        assertThat(browser.run("return document.title")).endsWith("Nextval");
        assertThat(browser.complaints()).as("blocked or broken").isEqualTo("[]");
    }

    @Test
    @Tag("nightly")
    void showsTheCountersOfASequence() {
        search("bills");
        awaitText("#found", "1 of ");
        awaitText("#sequences tbody", "61 counters");
        assertThat(browser.text("#sequences tbody"))
                .contains("<i>{YY}/{N:4} · per series and year from April", "85.0 %")
                .doesNotContain("none yet");
        browser.pressTab();
        browser.pressTab();
        browser.press("\ue007"); // Enter
        awaitText("#counted", "first 50 of 61 counters");
        assertThat(browser.text("#counters tbody tr"))
                .contains("<img src=x>", "2026-04-01 to 2027-03-31", "850");
        assertThat(browser.run("return document.querySelectorAll('#counters tbody tr').length"))
                .isEqualTo("50");
        browser.pressTab();
        browser.press("tenant 6");
        awaitText("#counted", "2 counters");
        browser.screen(390, 844, false);
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo("390");

        // The same row now shows a sequence without counters.
        browser.run("document.getElementById('search').value = ''");
        search("item_59");
        awaitText("#sequences tbody", "none yet");
        assertThat(browser.text("#sequences tbody")).doesNotContain("counters", "per series");
        assertThat(browser.complaints()).as("blocked or broken").isEqualTo("[]");
    }

    @Test
    @Tag("nightly")
    void showsLargeNumbersExactly() {
        search("exact");
        awaitText("#sequences tbody tr", "9,007,199,254,740,993");
        assertThat(browser.text("#sequences tbody tr")).contains("strict").doesNotContain("up to");
    }

    @Test
    @Tag("nightly")
    void showsTheLastValueOfAnOrderedSequenceAsABound() {
        search("from_memory");
        awaitText("#sequences tbody tr", "from_memory");
        awaitText("#sequences tbody tr", "up to ");
        assertThat(browser.text("#sequences tbody tr")).contains("ordered, 1,000");
    }

    @Test
    @Tag("nightly")
    void supportsTheKeyboardAndKeepsTypedInput() {
        StringBuilder way = new StringBuilder();
        for (int i = 0; i < 20; i++) {
            browser.pressTab();
            String focus =
                    browser.run(
                            "const e = document.activeElement;"
                                    + " return e.id || e.closest('[id]')?.id || e.className");
            way.append(focus).append(' ');
            if (focus.equals("more")) {
                break;
            }
        }
        assertThat(way)
                .contains("skip rate-plot latency-plot ")
                .endsWith("search order sequences more ");
        browser.press("\ue007"); // Enter
        awaitText("#range", "51 to ");
        search("ITEM_5");
        awaitText("#found", "11 of 68 sequences");
        browser.run("scrollTo(0, 400)");
        int before = updates();
        await().atMost(LIMIT).until(() -> updates() > before + 2);
        assertThat(browser.run("return document.activeElement.id + search.value + scrollY"))
                .isEqualTo("searchITEM_5400");
    }

    @Test
    @Tag("nightly")
    void supportsAPhoneScreenAndDarkMode() {
        browser.screen(390, 844, false);
        String wide = "return document.documentElement.scrollWidth + ' ' + innerWidth";
        assertThat(browser.run(wide)).isEqualTo("390 390");
        String colours = "return getComputedStyle(document.body).backgroundColor";
        String day = browser.run(colours);
        browser.screen(390, 844, true);
        assertThat(browser.run(colours)).isNotEqualTo(day);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("nightly")
    void reportsWhenAnotherNodeOrItsOwnNodeIsDown() {
        nodes.node(3).close();
        awaitText("#problems", "Node n3 does not answer");
        awaitText("#nodes tbody tr:nth-child(3)", "✕ no answer");
        awaitText(
                "#actions",
                "transfer leadership to n3 (node n3 is the preferred leader), but node n3 does not answer");
        nodes.node(1).close();
        awaitText("#stale", "Node n1 does not answer; this page keeps trying.");
        awaitText("#stale", "Open on n2");

        browser.open("http://" + nodes.node(2).httpAddress() + "/");
        awaitText("#headline", "All sequences are unavailable");
        assertThat(browser.text("#problems"))
                .contains("catalog has no leader", "roup 3 has no leader")
                .containsOnlyOnce("an election takes")
                .containsOnlyOnce("check that the node is running");
        assertThat(browser.run("ratePlot.show([[0, 0]]); return ratePlot.nothing.textContent"))
                .isEqualTo("no numbers reported in the last five minutes");
    }
}
