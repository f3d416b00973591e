package io.nextval.rules;

import java.time.DayOfWeek;
import java.time.LocalDate;

/**
 * Divides dates into the periods of a sequence. A week begins on Monday.
 *
 * @param startMonth the month in which a year begins, from 1 to 12
 * @param startDay the day of that month, which every year must have
 */
public record PeriodCalendar(Per per, int startMonth, int startDay) {
    /** The first day of a date's period; the date itself without periods. */
    public LocalDate start(LocalDate date) {
        return switch (per) {
            case YEAR -> yearStart(fiscalYear(date));
            case MONTH -> date.withDayOfMonth(1);
            case WEEK -> date.with(DayOfWeek.MONDAY);
            case DAY, NONE -> date;
        };
    }

    /** The last day of the period with this first day; that day itself without periods. */
    public LocalDate end(LocalDate start) {
        return switch (per) {
            case YEAR -> start.plusYears(1).minusDays(1);
            case MONTH -> start.plusMonths(1).minusDays(1);
            case WEEK -> start.plusDays(6);
            case DAY, NONE -> start;
        };
    }

    /** The year in which a date's fiscal year begins. */
    public int fiscalYear(LocalDate date) {
        return date.getYear() - (date.isBefore(yearStart(date.getYear())) ? 1 : 0);
    }

    public LocalDate yearStart(int fiscalYear) {
        return LocalDate.of(fiscalYear, startMonth, startDay);
    }

    /** Whether a year begins on another day than 1 January. */
    public boolean isFiscal() {
        return startMonth != 1 || startDay != 1;
    }
}
