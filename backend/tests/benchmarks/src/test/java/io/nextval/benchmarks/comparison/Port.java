package io.nextval.benchmarks.comparison;

/** An interface through which clients reach a cluster. */
enum Port {
    JDBC("JDBC"),
    POSTGRES("PostgreSQL port"),
    HTTP("HTTP");

    final String title;

    Port(String title) {
        this.title = title;
    }
}
