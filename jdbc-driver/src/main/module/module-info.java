/**
 * The Nextval JDBC driver, in one jar without dependencies.
 *
 * <p>This descriptor is compiled after the other classes, because the bundled libraries get their
 * relocated package names only when the jar is built.
 */
module io.nextval.jdbc {
    requires transitive java.sql;
    requires java.logging;

    // optional integrations with Hibernate, Liquibase, Micrometer and Spring Boot
    requires static jakarta.persistence;
    requires static jakarta.transaction;
    requires static liquibase.core;
    requires static micrometer.core;
    requires static org.hibernate.orm.core;
    requires static spring.beans;
    requires static spring.boot;
    requires static spring.context;
    requires static spring.core;

    exports io.nextval.jdbc;
    exports io.nextval.hibernate;

    opens io.nextval.liquibase;
    opens io.nextval.spring;

    uses io.nextval.client.EmbeddedNodes;
    uses java.sql.Driver;

    provides java.sql.Driver with
            io.nextval.jdbc.NextvalDriver;
}
