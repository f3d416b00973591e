/** PostgreSQL's protocol, as PostgreSQL's clients speak it. */
package io.nextval.server.endpoint.postgres;
