/** Tests of the PostgreSQL port, through PostgreSQL clients. */
package io.nextval.server.endpoint.postgres;
