package io.nextval.server.monitoring.report;

import java.util.Locale;

/** The columns of a report. CSV has all of them; a table shows those that one of its rows uses. */
enum Column {
    SERIES,
    PERIOD_START,
    PROBLEM,
    CODE,
    NUMBER,
    LAST_NUMBER,
    COUNT,
    SETTLED,
    VOID,
    OPEN,
    SKIPPED,
    OTHER_DATES,
    ON_DATE,
    STATE,
    KEY,
    DRAWN_BY,
    DRAWN_AT,
    ENDED_BY,
    ENDED_AT,
    REASON,
    DETAIL;

    /** The header in CSV. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String title() {
        return this == ON_DATE
                ? "date"
                : this == PERIOD_START ? "period" : label().replace('_', ' ');
    }

    boolean isNumber() {
        return compareTo(NUMBER) >= 0 && compareTo(OTHER_DATES) <= 0;
    }

    /** Whether a line must not break at its hyphens. */
    boolean isOneWord() {
        return this == PERIOD_START || this == ON_DATE || this == CODE;
    }
}
