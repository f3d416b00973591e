package io.nextval.hibernate;

import org.hibernate.generator.Generator;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategyProvider;

/**
 * Tells whether the application's Hibernate has the API that this package is compiled against.
 * Hibernate loads the driver's services in every application, so they must not fail without it.
 */
final class HibernateApi {
    private HibernateApi() {}

    /** Returns false before Hibernate 6.2. */
    static boolean canLink() {
        try {
            return Generator.class.isInterface()
                    && SqmMultiTableMutationStrategyProvider.class.isInterface();
        } catch (LinkageError e) {
            return false;
        }
    }
}
