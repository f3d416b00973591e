package io.nextval.server.cli.attach;

import static java.util.Objects.requireNonNullElse;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of SHOW GRANTS in MySQL and MariaDB. Unlike information_schema, it can include roles.
 * One thread.
 */
record Grants(TargetTable target, List<List<String>> rows) {
    static final String ALL = "ALL PRIVILEGES";

    private static final Pattern GRANT =
            Pattern.compile(
                    "(GRANT|REVOKE) (.+?) ON %1$s\\.%1$s (?:TO|FROM) "
                            .formatted("(\\*|`(?:[^`]|``)++`|\"(?:[^\"]|\"\")++\"|[\\w$]++)"));

    /**
     * Returns the privileges on a table.
     *
     * @param schemaSql an expression for the table's schema
     * @param countsColumns whether a grant for single columns counts
     */
    Set<String> on(String schemaSql, String name, boolean countsColumns) throws SQLException {
        Set<String> held = new HashSet<>();
        for (List<String> row : rows) {
            Matcher grant = GRANT.matcher(row.get(0));
            if (!grant.lookingAt()) {
                continue;
            }
            String schema = requireNonNullElse(target.catalog().storedName(grant.group(3)), "%");
            String table = target.catalog().storedName(grant.group(4));
            String covers = "SELECT 1 FROM DUAL WHERE %s LIKE ?".formatted(schemaSql);
            if ((table == null || table.equalsIgnoreCase(name))
                    && !target.session().rows(covers, List.of(schema)).isEmpty()) {
                String list =
                        grant.group(2).replaceAll(" \\(.*?\\)", countsColumns ? "" : " of columns");
                List<String> names = List.of(list.split(", ?", -1));
                names.forEach(grant.group(1).equals("GRANT") ? held::add : held::remove);
                if (names.contains(ALL) && grant.group(3).equals("*")) {
                    held.add("SUPER");
                }
            }
        }
        return held;
    }
}
