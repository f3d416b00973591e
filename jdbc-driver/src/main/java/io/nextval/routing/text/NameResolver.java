package io.nextval.routing.text;

import io.nextval.routing.url.ListedNames;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** Resolves the sequence names of one statement. */
public final class NameResolver {
    private final Vendor vendor;
    private final Vendor naming;
    private final ListedNames listed;
    private final Tables tables;
    private boolean asked;

    NameResolver(Vendor vendor, Vendor naming, ListedNames listed, Tables tables) {
        this.vendor = vendor;
        this.naming = naming;
        this.listed = listed;
        this.tables = tables;
    }

    /** Returns whether the database was queried, in which case the route must not be cached. */
    boolean asked() {
        return asked;
    }

    /** Resolves a name in a string, such as {@code shop."Orders"}. */
    public static Named of(String text, Vendor vendor, Vendor naming, ListedNames listed) {
        if (vendor == Vendor.POSTGRESQL && isNumber(text)) {
            return listed.mayBe("*") ? Named.UNCLEAR : Named.LOCAL; // an OID
        }
        SqlText.Name name = NameText.read(text, vendor, naming);
        return name == null
                ? Named.LOCAL
                : Named.of(name.qualifier(), listed.find(name.qualifier(), name.name()));
    }

    private static boolean isNumber(String text) {
        String number = text.strip();
        return !number.isEmpty() && number.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    Named text(String text) {
        return of(text, vendor, naming, listed);
    }

    Named identifier(@Nullable String qualifier, String name) {
        return Named.of(qualifier, listed.find(qualifier, name));
    }

    /**
     * Resolves the name at this token. In a code fragment, the name may continue in another
     * fragment or contain a placeholder.
     */
    Named written(SqlText sql, int index) {
        SqlText.Name name = sql.name(index);
        if (name == null) {
            return sql.isPiece() ? like("*") : Named.LOCAL;
        }
        Named named = identifier(name.qualifier(), name.name());
        boolean cut = sql.isPiece() && sql.isCut(name.next());
        return cut && named.equals(Named.LOCAL) ? like(name.name() + '*') : named;
    }

    /** Resolves a partly known name, in which {@code *} marks the unknown parts. */
    Named like(String pattern) {
        return listed.mayBe(pattern) ? Named.UNCLEAR : Named.LOCAL;
    }

    boolean isTable(String name) throws SQLException {
        asked = true;
        return tables.isTable(name);
    }

    @Nullable String ofColumn(String table, String column) throws SQLException {
        asked = true;
        return tables.sequenceOf(table, column);
    }
}
