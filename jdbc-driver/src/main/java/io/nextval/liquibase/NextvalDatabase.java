package io.nextval.liquibase;

import io.nextval.jdbc.NextvalDriver;

import liquibase.database.AbstractJdbcDatabase;
import liquibase.database.DatabaseConnection;

import org.jspecify.annotations.Nullable;

/**
 * Tells Liquibase the driver for Nextval's URLs, but implements no database: a wrapping URL leads
 * to one that Liquibase knows, and a plain URL has no tables. Only Liquibase creates and calls it.
 */
public final class NextvalDatabase extends AbstractJdbcDatabase {
    private static final String NAME = "Nextval";

    /** Called by Liquibase. */
    public NextvalDatabase() {}

    @Override
    public @Nullable String getDefaultDriver(@Nullable String url) {
        return url != null && url.startsWith("jdbc:nextval:")
                ? NextvalDriver.class.getName()
                : null;
    }

    @Override
    public boolean isCorrectDatabaseImplementation(DatabaseConnection connection) {
        return false;
    }

    @Override
    public String getShortName() {
        return "nextval";
    }

    @Override
    protected String getDefaultDatabaseProductName() {
        return NAME;
    }

    @Override
    public Integer getDefaultPort() {
        return 7650;
    }

    @Override
    public int getPriority() {
        return PRIORITY_DEFAULT;
    }

    @Override
    public boolean supportsInitiallyDeferrableColumns() {
        return false;
    }

    @Override
    public boolean supportsTablespaces() {
        return false;
    }
}
