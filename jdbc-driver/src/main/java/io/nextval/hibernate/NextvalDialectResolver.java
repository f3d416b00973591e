package io.nextval.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;
import org.jspecify.annotations.Nullable;

/**
 * Selects {@link NextvalDialect} for connections to a cluster. Hibernate finds this class through
 * the service loader.
 */
public final class NextvalDialectResolver implements DialectResolver {
    private static final long serialVersionUID = 1L;

    /** Creates an instance; called by the service loader. */
    public NextvalDialectResolver() {}

    @Override
    public @Nullable Dialect resolveDialect(DialectResolutionInfo info) {
        if (!"Nextval".equals(info.getDatabaseName())) {
            return null;
        }
        try {
            return new NextvalDialect(info);
        } catch (LinkageError e) { // Hibernate 8 has moved the types for sequences
            return new NextvalPostgresDialect();
        }
    }
}
