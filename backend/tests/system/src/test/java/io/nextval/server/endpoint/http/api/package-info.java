/** Tests of the HTTP API. */
package io.nextval.server.endpoint.http.api;
