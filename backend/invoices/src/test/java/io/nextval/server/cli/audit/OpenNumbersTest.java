package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.ReportOrigin;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.auditreport.RowStore;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

@Timeout(30)
final class OpenNumbersTest {
    private static final long NOW_MILLIS = 10_000;
    private static final long LIMIT_MILLIS = 1_000;

    private static final class Rows implements RowStore {
        private final List<List<String>> rows = new ArrayList<>();

        @Override
        public void add(List<String> row) {
            rows.add(row);
        }

        @Override
        public Iterator<List<String>> iterator() {
            return rows.iterator();
        }
    }

    private static ReportedAccount account(
            String series, long number, Account.State state, long drawnMillis) {
        return new ReportedAccount(
                series,
                Days.NONE,
                number,
                number,
                1,
                state,
                "",
                "",
                Days.NONE,
                "",
                drawnMillis,
                "",
                0,
                "",
                null);
    }

    @ParameterizedTest
    @CsvSource({"acme, 9000, false", "acme, 9001, true", "acme, 0, true", "beta, 9000, true"})
    void aRestoredNumberIsOldOnlyAfterAnOldDrawOfItsCounter(
            String series, long drawnMillis, boolean passes) {
        ReportScope scope =
                new ReportScope(
                        new QualifiedName("public", "s"),
                        Numbering.NONE,
                        "",
                        Days.NONE,
                        Days.NONE,
                        ZoneOffset.UTC,
                        false);
        AuditReport report = new AuditReport(scope, 1, new ReportOrigin("", "", ""), Rows::new);
        OpenNumbers open = new OpenNumbers(report, NOW_MILLIS, LIMIT_MILLIS);
        ReportedAccount restored = account("acme", 1, Account.State.OPEN, 0);

        open.pass(restored);
        open.check(restored, OpenNumbers.Row.STORED);
        open.pass(account(series, 2, Account.State.SETTLED, drawnMillis));

        assertThat(report.passed()).isEqualTo(passes);
    }
}
