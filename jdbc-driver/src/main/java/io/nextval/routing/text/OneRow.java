package io.nextval.routing.text;

/** The one-row dummy tables, such as DUAL, of vendors that require a FROM clause. */
final class OneRow {
    private OneRow() {}

    static boolean isNamed(SqlText sql, int index) {
        return after(sql, index) > index;
    }

    /** Returns the index after the dummy table, or {@code index} if there is none. */
    static int after(SqlText sql, int index) {
        if (sql.isWord(index, "dual")) {
            return index + 1;
        }
        boolean db2 =
                sql.isWord(index, "sysibm")
                        && sql.isSymbol(index + 1, ".")
                        && sql.isWord(index + 2, "sysdummy1");
        return db2 ? index + 3 : index;
    }
}
