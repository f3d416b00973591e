package io.nextval.hibernate;

import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.mapping.ForeignKey;
import org.hibernate.mapping.Index;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.spi.Exporter;

/**
 * The dialect for connections to a cluster in Hibernate 8, with which {@link NextvalDialect} cannot
 * link. It inherits PostgreSQL's statements for sequences, which a cluster accepts too.
 */
final class NextvalPostgresDialect extends PostgreSQLDialect {
    @Override
    public Exporter<Table> getTableExporter() {
        return new NoTables<>();
    }

    @Override
    public Exporter<ForeignKey> getForeignKeyExporter() {
        return new NoTables<>();
    }

    @Override
    public Exporter<Index> getIndexExporter() {
        return new NoTables<>();
    }
}
