package io.nextval.benchmarks.comparison;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The kinds of draw. A counter is a series if the draw names one, and otherwise a sequence. */
enum Draw {
    NEXTVAL("`nextval`", "nextval({sequence})", "next"),
    KEY("`number_for`", "number_for({sequence}, {key})", "next key={key}"),
    LITERALS("`number_for` with literals", "number_for({sequence}, {key})", ""),
    BLOCK(
            "a block of 100",
            "nextval({sequence}) FROM generate_series(1, " + Draw.BLOCK_SIZE + ")",
            "next count=" + Draw.BLOCK_SIZE),
    SERIES(
            "`nextval` in series",
            "nextval({sequence}, series => {series}, on_date => '2026-06-01')",
            "next series={series}&on_date=2026-06-01"),
    CODE("`nextcode` with a key", Draw.CODE_SQL, Draw.CODE_HTTP),
    SETTLE("`nextcode`, then `settle`", Draw.CODE_SQL, Draw.CODE_HTTP),
    VOID("`nextcode`, then `void`", Draw.CODE_SQL, Draw.CODE_HTTP),
    /** This one is last, because dropping its sequences would wait for their leases. */
    CACHE("`nextval` with CACHE 1000", "nextval({sequence})", "next");

    private static final int BLOCK_SIZE = 100;
    private static final String CODE_SQL =
            "nextcode({sequence}, series => {series}, key => {key}, on_date => '2026-06-01')";
    private static final String CODE_HTTP = "nextcode series={series}&key={key}&on_date=2026-06-01";

    final String title;
    private final String sql;
    private final String http;

    Draw(String title, String sql, String http) {
        this.title = title;
        this.sql = sql;
        this.http = http;
    }

    List<Port> ports() {
        return operation(sql, http).ports();
    }

    boolean inSeries() {
        return sql.contains("{series}");
    }

    /**
     * Creates new counters, and returns the target that draws from them. The statement names a
     * single sequence as a literal.
     */
    Target target(Nextval nextval, Port port, int counters, Inputs inputs) throws SQLException {
        return target(nextval, port, counters, inputs, this == CACHE ? " CACHE 1000" : "");
    }

    /** The options of CREATE SEQUENCE do not apply to a draw in series. */
    Target target(Nextval nextval, Port port, int counters, Inputs inputs, String options)
            throws SQLException {
        List<String> names = inputs.names(counters);
        String first = names.get(0);
        Optional<Operation> ending = ending().map(operation -> operation.on(first));
        if (inSeries()) {
            nextval.createInvoiceNumbers(first, ending.isPresent());
        } else {
            Nextval.forEach(nextval.url(), names, "CREATE SEQUENCE %s" + options);
        }
        boolean named = inSeries() || counters > 1;
        Operation draw =
                inSeries() || !named ? operation(sql, http).on(first) : operation(sql, http);
        boolean keyed = sql.contains("{key}");
        Callable<Client> clients = nextval.clients(port, this == LITERALS);
        return new Target(
                title + ", " + port.title,
                this != CACHE,
                () -> {
                    Client client = clients.call();
                    Client.Call drawing = client.prepare(draw);
                    Client.Call ended = ending.isEmpty() ? null : client.prepare(ending.get());
                    Inputs keys = inputs.split();
                    return Caller.owning(
                            counter -> {
                                String key = keyed ? keys.name() : "";
                                String name = names.get(counter);
                                long number =
                                        number(named ? drawing.run(name, key) : drawing.run(key));
                                if (ended != null) {
                                    Features.expect(title, List.of("1"), ended.run(name, key));
                                }
                                return number;
                            },
                            client);
                });
    }

    /** The call that closes the number's account. */
    private Optional<Operation> ending() {
        return switch (this) {
            case SETTLE ->
                    Optional.of(
                            operation(
                                    "settle({sequence}, series => {series}, key => {key})",
                                    "settle series={series}&key={key}"));
            case VOID ->
                    Optional.of(
                            operation(
                                    "void({sequence}, series => {series}, key => {key}, reason => 'cancelled')",
                                    "void series={series}&key={key}&reason=cancelled"));
            default -> Optional.empty();
        };
    }

    /** Returns the number, or the ordinal of a block, which must also be unique and gapless. */
    private long number(List<String> rows) {
        int size = this == BLOCK ? BLOCK_SIZE : 1;
        long first = Nextval.numberOf(rows.get(0));
        long last = size == 1 ? first : Nextval.numberOf(rows.get(rows.size() - 1));
        if (rows.size() != size || last - first + 1 != size || last % size != 0) {
            throw new IllegalStateException(title + " returned " + rows);
        }
        return last / size;
    }

    private static Operation operation(String sql, String http) {
        return new Operation(
                "SELECT " + sql, http.isEmpty() ? "" : "POST /v1/sequences/{sequence}/" + http);
    }
}
