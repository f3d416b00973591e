package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.hibernate.NextvalMySQLDialect;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The dialect runs against a server with Hibernate 6.6 only, in the tests of the integrations. */
@Timeout(60)
@Tag("every-version")
final class NextvalMySQLDialectIT {
    @Test
    void fitsEachVersion() {
        NextvalMySQLDialect dialect = new NextvalMySQLDialect();
        assertThat(dialect.getSequenceSupport().supportsSequences()).isTrue();
        assertThat(dialect.getSequenceSupport().getSequenceNextValString("orders"))
                .isEqualTo("select next value for orders");
        assertThat(dialect.getSequenceInformationExtractor()).isNotNull();
        assertThat(dialect.getQuerySequencesString()).contains("'SEQUENCE'");
    }
}
