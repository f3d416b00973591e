package io.nextval.sql.statement;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.text.Scanner;

import java.util.ArrayList;
import java.util.List;

/** The text of a search path: names separated by commas, as PostgreSQL shows it. */
final class SearchPath {
    private static final String USER = "$user";

    private SearchPath() {}

    /**
     * Returns the first schema of the path, the only one that is searched; a name is folded unless
     * it is in quotes, and the user's own schema is none here. Empty if the path is.
     *
     * @throws SqlException 42622 if the name is too long
     */
    static String first(String path) throws SqlException {
        for (String name : names(path)) {
            if (!name.equals(USER)) {
                return Identifier.checkLength(name, 0);
            }
        }
        return "";
    }

    private static List<String> names(String path) {
        List<String> names = new ArrayList<>();
        Scanner scanner = new Scanner(path, 0);
        StringBuilder name = new StringBuilder();
        while (scanner.next()) {
            if (scanner.symbol() == ',') {
                names.add(name.toString());
                name.setLength(0);
            } else if (scanner.kind() == Scanner.Kind.QUOTED_NAME && scanner.terminated()) {
                String quoted = scanner.piece();
                name.append(quoted, 1, quoted.length() - 1);
            } else if (scanner.kind() != Scanner.Kind.SPACE) {
                name.append(Identifier.fold(scanner.piece()));
            }
        }
        names.add(name.toString());
        return names;
    }
}
