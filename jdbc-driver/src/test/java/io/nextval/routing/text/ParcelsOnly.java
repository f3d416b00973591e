package io.nextval.routing.text;

import org.jspecify.annotations.Nullable;

/** A database with the tables parcels and invoice_lines; only parcels has serial columns. */
final class ParcelsOnly implements Tables {
    @Override
    public @Nullable String sequenceOf(String table, String column) {
        return table.equals("parcels") ? "public.invoice_" + column : null;
    }

    @Override
    public boolean isTable(String name) {
        return name.equals("parcels") || name.equals("invoice_lines");
    }
}
