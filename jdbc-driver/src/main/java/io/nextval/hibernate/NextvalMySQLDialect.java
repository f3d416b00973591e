package io.nextval.hibernate;

import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.dialect.sequence.MariaDBSequenceSupport;
import org.hibernate.dialect.sequence.SequenceSupport;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.tool.schema.extract.internal.SequenceInformationExtractorMariaDBDatabaseImpl;
import org.hibernate.tool.schema.extract.spi.SequenceInformationExtractor;

/**
 * Hibernate's MySQL dialect with support for the sequences that a wrapping URL provides. It
 * generates MariaDB's sequence syntax, which the wrapping driver routes to the cluster. Without
 * this dialect, Hibernate emulates {@code @SequenceGenerator} with a table on MySQL.
 *
 * <p>Select it with {@code hibernate.dialect}. It is never detected automatically, because
 * generators whose sequences the URL does not list would lose their tables. It needs Hibernate 6.6
 * or 7.
 */
public final class NextvalMySQLDialect extends MySQLDialect {
    /** Creates the dialect for MySQL 8.0 when no connection is available at startup. */
    public NextvalMySQLDialect() {
        super(DatabaseVersion.make(8, 0));
    }

    /** Creates the dialect from a connection's metadata. */
    public NextvalMySQLDialect(DialectResolutionInfo info) {
        super(info);
    }

    @Override
    public SequenceSupport getSequenceSupport() {
        return MariaDBSequenceSupport.INSTANCE;
    }

    @Override
    public String getQuerySequencesString() {
        return "select table_name from information_schema.TABLES"
                + " where table_schema=database() and table_type='SEQUENCE'";
    }

    @Override
    public SequenceInformationExtractor getSequenceInformationExtractor() {
        return SequenceInformationExtractorMariaDBDatabaseImpl.INSTANCE;
    }
}
