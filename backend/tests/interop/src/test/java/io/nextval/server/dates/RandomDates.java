package io.nextval.server.dates;

import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Random expressions of dates, most of them near a change of daylight saving or of the year. */
final class RandomDates {
    static final String ZONES =
            "UTC,Europe/Berlin,America/New_York,Asia/Kolkata,Australia/Lord_Howe,America/Sao_Paulo";

    private static final String DAYS =
            "2026-03-29,2026-10-25,2026-03-08,2026-11-01,2026-04-05,2026-10-04,2018-11-04,"
                    + "2018-02-18,2024-02-29,2021-01-01,2026-01-31,2000-01-01";

    private static final String UNITS = "milliseconds,second,minute,hour,day,month,year,decade";
    private static final String PERIODS = UNITS + ",week,quarter,century,millennium";
    private static final String FIELDS = PERIODS + ",epoch,dow,isodow,doy,isoyear,microseconds";

    private static final String PATTERNS =
            "HH24,HH12,HH,MI,SS,SSSS,MS,US,FF2,YYYY,YYY,YY,Y,IYYY,IY,IDDD,ID,IW,MM,DDD,DD,D,WW,W,"
                    + "CC,J,Q,MONTH,Month,month,MON,Mon,DAY,Day,dy,Dy,AM,pm,a.m.,BC,RM,rm,TZH,TZM,"
                    + "OF,dd,hh24,DDth,MMTH";

    private final SplittableRandom random;

    RandomDates(long seed) {
        random = new SplittableRandom(seed);
    }

    String zone() {
        return any(ZONES);
    }

    /** Returns a query of the table t, whose column at is a timestamptz. */
    String query() {
        String expression = expression();
        return switch (random.nextInt(4)) {
            case 0 ->
                    "SELECT ("
                            + expression
                            + ")::text COLLATE \"C\" AS x, count(*) FROM t GROUP BY 1 ORDER BY 1";
            // One row always matches. Without a row, only PostgreSQL would evaluate the constants.
            case 1 ->
                    "SELECT id, "
                            + expression
                            + " FROM t WHERE "
                            + time(2)
                            + " >= "
                            + time(1)
                            + " OR id = 1 ORDER BY id";
            default -> "SELECT " + expression + " FROM t ORDER BY id";
        };
    }

    private String expression() {
        return switch (random.nextInt(9)) {
            case 0, 1 -> time(3);
            case 2, 3 -> interval(3);
            case 4 -> "extract(" + any(FIELDS) + " FROM " + time(2) + ")";
            case 5 -> "extract(" + any(UNITS + ",epoch") + " FROM " + interval(2) + ")";
            case 6 -> "to_char(" + time(2) + ", '" + pattern() + "')";
            case 7 -> time(2) + any(" < , = , >= ") + time(2);
            default -> interval(2) + any(" < , = , >= ") + interval(2);
        };
    }

    private String time(int depth) {
        int next = depth - 1;
        return switch (depth == 0 ? 0 : random.nextInt(7)) {
            case 0 ->
                    random.nextInt(3) == 0
                            ? "at"
                            : any("date,timestamp,timestamptz") + " '" + local() + "'";
            case 1, 2 -> "(" + time(next) + any(" + , - ") + interval(next) + ")";
            case 3 -> "date_trunc('" + any(PERIODS) + "', " + time(next) + ")";
            case 4 -> "(" + time(next) + " AT TIME ZONE '" + zone() + "')";
            case 5 -> "(" + time(next) + "::date + " + random.nextInt(-40, 40) + ")";
            default -> time(next) + "::" + any("date,timestamp,timestamptz");
        };
    }

    private String interval(int depth) {
        int next = depth - 1;
        return switch (depth == 0 ? 0 : random.nextInt(7)) {
            case 0, 1 -> "interval '" + length() + "'";
            case 2 -> "(" + time(next) + "::timestamptz - " + time(next) + ")";
            case 3 -> "(" + interval(next) + any(" + , - ") + interval(next) + ")";
            case 4 -> "(" + interval(next) + any(" * , / ") + any("2,3,-1,0.5,1.25,7") + ")";
            case 5 -> "date_trunc('" + any(UNITS) + "', " + interval(next) + ")";
            default -> "(-" + interval(next) + ")";
        };
    }

    private LocalDateTime local() {
        return LocalDateTime.parse(any(DAYS) + "T00:00")
                .plusMinutes(30L * random.nextInt(-6, 10))
                .plusDays(random.nextInt(4) == 0 ? -1 : 0)
                .plus(random.nextBoolean() ? 0 : random.nextInt(600_000_000), ChronoUnit.MICROS);
    }

    private String length() {
        List<String> parts = new ArrayList<>();
        for (String units : List.of("mon,months", "w,weeks", "d,days", "h,hours", "min", "sec")) {
            if (random.nextInt(3) == 0) {
                parts.add(random.nextInt(-3, 14) + any(" , , ,.5 ,.25 ,") + any(units));
            }
        }
        return parts.isEmpty() ? "1 day" : String.join(" ", parts);
    }

    private String pattern() {
        StringBuilder pattern = new StringBuilder();
        for (int i = 0; i < 6; i++) {
            pattern.append(any(",,FM")).append(any(PATTERNS)).append(any(" ,-,:,\" of \""));
        }
        return pattern.toString();
    }

    private String any(String choices) {
        String[] all = choices.split(",", -1);
        return all[random.nextInt(all.length)];
    }
}
