package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.nextval.server.cluster.CapacityForecast;
import io.nextval.server.migration.ReplicatedTexts;
import io.nextval.server.state.value.Answer;
import io.nextval.server.status.Problem.Kind;
import io.nextval.sql.error.SqlException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** The warnings before and at the end of the memory, and whether their remedies work. */
@Timeout(120)
@Tag("thorough")
final class CapacityProblemsTest {
    /** Holds about 7,300 invoices, or a year of 28 on each weekday. */
    private static final long BUDGET = 1_000_000;

    private static final int DAILY = 28;
    private static final String PROTECTED = "WITH ACCOUNTS PROTECTED";

    private static Answer.Rejected fill(SimulatedInvoicing invoicing) {
        while (true) {
            Answer.Rejected refusal = invoicing.work(invoicing.onWeekdays(DAILY));
            if (refusal != null) {
                return refusal;
            }
        }
    }

    /** Works until a draw is refused, and checks that one lasting warning has foretold the day. */
    private static void assertForetold(
            SimulatedInvoicing invoicing, ToIntFunction<SimulatedInvoicing> load, int errorDays) {
        int warnedDay = -1;
        List<Double> foretoldDays = new ArrayList<>();
        while (invoicing.work(load.applyAsInt(invoicing)) == null) {
            boolean warns = !invoicing.forecast().warnings().isEmpty();
            assertThat(warns || warnedDay < 0).as("a warning on day %d", invoicing.day()).isTrue();
            if (warns) {
                warnedDay = warnedDay < 0 ? invoicing.day() : warnedDay;
                foretoldDays.add(invoicing.day() + invoicing.forecast().daysLeft());
            }
        }
        int end = invoicing.day();
        assertThat(end - warnedDay).isBetween(180 - errorDays, 180 + errorDays);
        assertThat(foretoldDays)
                .allSatisfy(day -> assertThat(day).isCloseTo(end, within((double) errorDays)));
    }

    @Test
    void warnsHalfAYearAheadAndThroughNightsAndWeekends() throws SqlException {
        assertForetold(new SimulatedInvoicing(BUDGET, PROTECTED), at -> at.onWeekdays(DAILY), 7);
    }

    @Test
    void warnsOfMonthlyBillingRuns() throws SqlException {
        assertForetold(
                new SimulatedInvoicing(BUDGET, PROTECTED),
                at -> at.inTheMorning(at.date().getDayOfMonth() == 1 ? 600 : 0),
                40);
    }

    @Test
    void countsTheCountersOfNewPeriods() throws SqlException {
        String options = "WITH SERIES PER MONTH FORMAT '{series}-{YYYY}-{MM}-{N}' WITH ACCOUNTS";
        assertForetold(new SimulatedInvoicing(400_000, options), at -> at.onWeekdays(DAILY), 30);
    }

    @Test
    void knowsTheRateAtOnceAfterARestart() throws SqlException {
        SimulatedInvoicing invoicing = untilWarned(PROTECTED);
        double before = invoicing.forecast().daysLeft();
        invoicing.restart();
        assertThat(invoicing.forecast().daysLeft()).isEqualTo(before);
        assertThat(invoicing.problems())
                .extracting(Problem::kind)
                .containsExactly(Kind.CAPACITY_ENDS);
    }

    private static SimulatedInvoicing untilWarned(String options) throws SqlException {
        SimulatedInvoicing invoicing = new SimulatedInvoicing(BUDGET, options);
        while (invoicing.problems().isEmpty()) {
            assertThat(invoicing.work(invoicing.onWeekdays(DAILY))).isNull();
        }
        return invoicing;
    }

    @Test
    void theAdvisedStatementEndsTheWarningForGood() throws SqlException {
        SimulatedInvoicing invoicing = untilWarned(PROTECTED);
        String statement = "ALTER SEQUENCE public.invoices SUMMARIZE AFTER '180 days'";
        Problem problem = invoicing.problems().get(0);
        assertThat(problem.textFor(any -> true))
                .matches(
                        "draws of sequence invoices will be refused in 17. days at the recent rate: its default quota.*");
        assertThat(problem.adviceFor(any -> true))
                .startsWith("summarize old accounts with " + statement);

        invoicing.alter(statement);

        while (invoicing.day() < 800) {
            assertThat(invoicing.work(invoicing.onWeekdays(DAILY))).isNull();
            assertThat(invoicing.problems()).isEmpty();
        }
    }

    @Test
    void advisesNoAgeBelowKeepKeysAndSaysIfThatIsNotEnough() throws SqlException {
        SimulatedInvoicing invoicing = untilWarned(PROTECTED + " KEEP KEYS '500 days'");
        String statement = invoicing.forecast().warnings().get(0).statement();
        assertThat(statement).endsWith("SUMMARIZE AFTER '500 days'");
        assertThat(invoicing.problems().get(0).advice())
                .startsWith("give every node a larger heap")
                .contains("not enough");
        invoicing.alter(statement);
    }

    @Test
    void saysThatDrawsAreRefusedAndTheStatementLetsAProtectedSequenceDrawAgain()
            throws SqlException {
        SimulatedInvoicing invoicing = new SimulatedInvoicing(BUDGET, PROTECTED);
        Answer.Rejected refusal = fill(invoicing);
        assertThat(ReplicatedTexts.reword(refusal.message()))
                .contains("default quota", "8/9 of the memory budget");
        assertThat(ReplicatedTexts.reword(refusal.hint()))
                .contains("larger heap", "SUMMARIZE AFTER");
        assertThat(invoicing.forecast().daysLeft()).isZero();
        assertThat(invoicing.problems())
                .extracting(Problem::kind)
                .containsExactly(Kind.DRAWS_REFUSED, Kind.MEMORY_FULL);
        assertThat(invoicing.problems().get(0).textFor(any -> true))
                .startsWith("draws of sequence invoices are refused: its default quota");
        for (Problem problem : invoicing.problems()) {
            assertThat(problem.textFor(any -> false) + problem.adviceFor(any -> false))
                    .doesNotContain("invoices", "forget");
        }

        invoicing.alter(invoicing.forecast().warnings().get(0).statement());
        assertThat(invoicing.work(0)).isNull();

        assertThat(invoicing.work(DAILY)).isNull();
        assertThat(invoicing.problems()).isEmpty();
    }

    @Test
    void aLargerHeapEndsTheRefusalsOfAFullBudget() throws SqlException {
        SimulatedInvoicing invoicing = new SimulatedInvoicing(BUDGET, PROTECTED);
        assertThat(invoicing.work(1_000)).isNull();
        invoicing.setBudget(100_000);
        Answer.Rejected refusal = fill(invoicing);
        assertThat(refusal.message()).contains("memory budget is used up");
        assertThat(ReplicatedTexts.reword(refusal.hint()))
                .contains("larger heap", "SUMMARIZE AFTER");
        Problem problem = invoicing.problems().get(0);
        assertThat(problem.text()).endsWith("are refused: the memory budget is used up");
        assertThat(problem.advice())
                .as("no account is old enough")
                .startsWith("give every node a larger heap");

        invoicing.setBudget(10 * BUDGET);

        assertThat(invoicing.work(DAILY)).isNull();
        assertThat(invoicing.problems()).isEmpty();
    }

    @Test
    void saysThatSummariesKeepPaceInANearlyFullBudget() throws SqlException {
        SimulatedInvoicing invoicing =
                new SimulatedInvoicing(BUDGET, PROTECTED + " SUMMARIZE AFTER '330 days'");
        while (invoicing.day() < 700) {
            assertThat(invoicing.work(invoicing.onWeekdays(DAILY))).isNull();
            assertThat(invoicing.forecast().warnings()).as("day %d", invoicing.day()).isEmpty();
        }
        assertThat(invoicing.usedRatio()).isBetween(0.8, 0.85);
        assertThat(invoicing.problems().get(0).adviceFor(any -> true))
                .startsWith("summaries keep pace")
                .doesNotContain("SUMMARIZE");
    }

    @Test
    void warnsIfTheAgeOfTheSummariesIsTooLongForTheBudget() throws SqlException {
        SimulatedInvoicing invoicing = untilWarned(PROTECTED + " SUMMARIZE AFTER '400 days'");
        assertThat(invoicing.day()).isLessThan(200);
        assertThat(invoicing.forecast().warnings().get(0).statement()).endsWith("'180 days'");
    }

    @Test
    void ignoresKeysThatExpire() throws SqlException {
        SimulatedInvoicing invoicing = new SimulatedInvoicing(BUDGET, "KEEP KEYS '30 days'");
        while (invoicing.day() < 100) {
            assertThat(invoicing.work(invoicing.onWeekdays(400))).isNull();
            assertThat(invoicing.forecast().daysLeft()).isEqualTo(CapacityForecast.DAYS_MAX);
        }
    }

    @Test
    void doesNotTakeTheNumberingOfExistingDocumentsForTheDailyRate() throws SqlException {
        SimulatedInvoicing invoicing = new SimulatedInvoicing(BUDGET, PROTECTED);
        assertThat(invoicing.work(1_500)).isNull();
        while (invoicing.day() < 100) {
            assertThat(invoicing.work(invoicing.onWeekdays(2))).isNull();
            assertThat(invoicing.problems()).isEmpty();
        }
    }

    @Test
    void followsALastingRiseWithinThreeWeeks() throws SqlException {
        SimulatedInvoicing invoicing = new SimulatedInvoicing(BUDGET, PROTECTED);
        while (invoicing.day() < 91 + 21) {
            assertThat(invoicing.work(invoicing.onWeekdays(invoicing.day() < 91 ? 2 : 100)))
                    .isNull();
        }
        assertThat(invoicing.forecast().daysLeft()).isBetween(70.0, 90.0);
    }
}
