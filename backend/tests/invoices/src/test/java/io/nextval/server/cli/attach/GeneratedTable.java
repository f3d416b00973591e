package io.nextval.server.cli.attach;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A random table {@code invoice}, with the triggers, constraints and old numbers of an application.
 * Immutable.
 *
 * @param blank what a row without a number has, as SQL
 * @param isHostile whether one of its parts may keep the numbering from working
 * @param namesNumber whether a harmless trigger names the number's column
 * @param locksRows whether a trigger refuses each UPDATE of some final rows
 */
record GeneratedTable(
        List<String> statements,
        List<String> options,
        String blank,
        boolean isHostile,
        boolean namesNumber,
        boolean locksRows) {
    static GeneratedTable of(Random random, boolean isPostgres) {
        return new Builder(random, isPostgres).build();
    }

    /** Inserts a row as the application does. */
    static String insert(int id, String tenant, String status, String kind, int year, String code) {
        return "INSERT INTO invoice (id, tenant, status, kind, issued_on, code, reference, customer, total) VALUES (%d, '%s', '%s', '%s', '%d-03-02', %s, 'r%1$d', 1, 10)"
                .formatted(id, tenant, status, kind, year, code);
    }

    private static final class Builder {
        private final Random random;
        private final boolean isPostgres;
        private final List<String> statements = new ArrayList<>();
        private final List<String> options = new ArrayList<>(List.of(AttachFixture.WHEN));
        private final boolean isText;
        private final String blank;
        private boolean isHostile;
        private boolean namesNumber;
        private boolean locksRows;
        private int rows;

        Builder(Random random, boolean isPostgres) {
            this.random = random;
            this.isPostgres = isPostgres;
            this.isText = random.nextInt(3) > 0;
            this.blank = random.nextBoolean() ? "NULL" : isText ? oneOf("''", "'/'") : "0";
        }

        private String oneOf(String... values) {
            return values[random.nextInt(values.length)];
        }

        private boolean sometimes() {
            return random.nextInt(3) == 0;
        }

        private boolean rarely() {
            boolean is = random.nextInt(12) == 0;
            isHostile |= is;
            return is;
        }

        GeneratedTable build() {
            options.add(isText ? Site.YEARLY : "--sequence-options=PER YEAR");
            if (!blank.equals("NULL")) {
                options.add("--placeholder=" + blank);
            }
            if (random.nextBoolean()) {
                options.add(AttachFixture.LENIENT);
            }
            addTables();
            boolean needsNumbers = rarely();
            if (needsNumbers) {
                statements.add(
                        "ALTER TABLE invoice ADD CHECK (status = 'draft' OR %s)"
                                .formatted(
                                        blank.equals("NULL")
                                                ? "code IS NOT NULL"
                                                : "code <> " + blank));
            }
            boolean isUnique = isText && rarely();
            if (isUnique) {
                statements.add("CREATE UNIQUE INDEX by_code ON invoice (tenant, code)");
            }
            if (random.nextInt(6) > 0) {
                addRows(!isUnique || blank.equals("NULL"), !needsNumbers);
            }
            addTriggers();
            return new GeneratedTable(
                    statements, options, blank, isHostile, namesNumber, locksRows);
        }

        private void addTables() {
            statements.add("CREATE TABLE customer (id int PRIMARY KEY, changes int NOT NULL)");
            statements.add("INSERT INTO customer VALUES (1, 0)");
            statements.add("CREATE TABLE receipt (id serial, invoice bigint)");
            String columns =
                    """
                    id bigint PRIMARY KEY, tenant varchar(20)%s, status varchar(20) NOT NULL DEFAULT 'draft', kind varchar(20) NOT NULL, \
                    issued_on date%s, code %s%s, reference varchar(9) NOT NULL%s, customer int, total int%s, note varchar(20)%s, \
                    updated_at timestamp NOT NULL DEFAULT '2020-01-01'%s%s%s"""
                            .formatted(
                                    oneOf("", " NOT NULL"),
                                    oneOf("", " NOT NULL"),
                                    isText ? "varchar(40)" : "int",
                                    blank.equals("NULL") ? "" : " NOT NULL DEFAULT " + blank,
                                    oneOf("", " UNIQUE"),
                                    oneOf("", " NOT NULL CHECK (total > 0)"),
                                    oneOf("", " DEFAULT 'none'"),
                                    !isPostgres && sometimes()
                                            ? " ON UPDATE CURRENT_TIMESTAMP"
                                            : "",
                                    sometimes()
                                            ? ", gross int GENERATED ALWAYS AS (total * 2) STORED"
                                            : "",
                                    sometimes()
                                            ? ", FOREIGN KEY (customer) REFERENCES customer (id)"
                                            : "");
            statements.add("CREATE TABLE invoice (" + columns + ")");
            statements.add("CREATE TABLE history AS SELECT * FROM invoice");
            if (!isPostgres && rarely()) {
                statements.add("CREATE FULLTEXT INDEX words ON invoice (note)");
            }
        }

        private void addRows(boolean allowsBlanks, boolean allowsDue) {
            boolean hasGaps = sometimes();
            if (hasGaps) {
                options.add("--accept-old-numbers");
            }
            for (String tenant : List.of("acme", "beta")) {
                for (int year = 2025; year <= 2026; year++) {
                    int number = 0;
                    for (int left = random.nextInt(4); left > 0; left--) {
                        number += hasGaps ? 1 + random.nextInt(3) : 1;
                        add(
                                tenant,
                                oneOf("open", "paid"),
                                "invoice",
                                year,
                                isText
                                        ? "'INV-%d-%d'".formatted(year, number)
                                        : Integer.toString(number));
                    }
                }
            }
            boolean hasQuotations = sometimes();
            if (hasQuotations) {
                options.add("--where=kind = 'invoice'");
            }
            for (int left = allowsBlanks ? random.nextInt(8) : 0; left > 0; left--) {
                add(
                        oneOf("acme", "beta"),
                        allowsDue ? oneOf("draft", "open", "paid") : "draft",
                        hasQuotations ? oneOf("invoice", "quotation") : "invoice",
                        2026,
                        blank);
            }
        }

        private void add(String tenant, String status, String kind, int year, String code) {
            statements.add(insert(++rows, tenant, status, kind, year, code));
        }

        private void addTriggers() {
            String set = isPostgres ? "NEW.%s := %s" : "SET NEW.%s = %s";
            String refuse =
                    isPostgres
                            ? "RAISE EXCEPTION 'locked'"
                            : "SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'locked'";
            if (sometimes()) {
                trigger("BEFORE UPDATE", set.formatted("updated_at", "now()"));
            }
            if (random.nextBoolean()) {
                trigger("AFTER INSERT", "INSERT INTO receipt (invoice) VALUES (NEW.id)");
            }
            if (sometimes()) {
                namesNumber = true;
                trigger(
                        "AFTER " + oneOf("INSERT", "UPDATE"),
                        "INSERT INTO history (id, tenant, status, kind, issued_on, code, reference, total) VALUES (NEW.id, NEW.tenant, NEW.status, NEW.kind, NEW.issued_on, NEW.code, NEW.reference, NEW.total)");
            }
            if (sometimes()) {
                trigger("AFTER UPDATE", "UPDATE customer SET changes = changes + 1");
            }
            if (sometimes()) {
                trigger(
                        "BEFORE UPDATE",
                        "IF OLD.status <> 'draft' AND NEW.total <> OLD.total THEN "
                                + refuse
                                + "; END IF");
            }
            if (isPostgres && rarely()) {
                trigger("AFTER " + oneOf("INSERT", "UPDATE"), "INSERT INTO history SELECT NEW.*");
            }
            if (rarely()) {
                locksRows = true;
                trigger(
                        "BEFORE UPDATE",
                        "IF OLD.status %s THEN %s; END IF"
                                .formatted(oneOf("<> 'draft'", "= 'paid'"), refuse));
            }
            if (rarely()) {
                trigger("BEFORE UPDATE", set.formatted("issued_on", "current_date"));
            }
        }

        private void trigger(String event, String body) {
            String name = oneOf("a", "z") + statements.size(); // before or after the guard
            if (isPostgres) {
                statements.add(
                        "CREATE FUNCTION %s() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN %s; RETURN NEW; END$$"
                                .formatted(name, body));
            }
            statements.add(
                    "CREATE TRIGGER %s %s ON invoice FOR EACH ROW %s"
                            .formatted(
                                    name,
                                    event,
                                    isPostgres
                                            ? "EXECUTE FUNCTION " + name + "()"
                                            : "BEGIN " + body + "; END"));
        }
    }
}
