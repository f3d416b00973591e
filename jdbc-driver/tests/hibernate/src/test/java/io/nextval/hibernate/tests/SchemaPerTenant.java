package io.nextval.hibernate.tests;

import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.postgresql.ds.PGSimpleDataSource;

import java.util.Map;

import javax.sql.DataSource;

/** Gives each tenant the schema of its name in the {@link Shop}. */
final class SchemaPerTenant
        extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {
    private static final long serialVersionUID = 1L;

    static Map<String, Object> settings() {
        return Map.of(
                "hibernate.multi_tenant_connection_provider",
                new SchemaPerTenant(),
                Orm.DDL,
                "none");
    }

    @Override
    protected DataSource selectAnyDataSource() {
        return selectDataSource("public");
    }

    @Override
    protected DataSource selectDataSource(String tenant) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(Shop.DATABASE + "&currentSchema=" + tenant);
        return source;
    }
}
