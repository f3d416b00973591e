/** Numbers over HTTP, as scripts ask for them. */
package io.nextval.server.endpoint.http.api;
