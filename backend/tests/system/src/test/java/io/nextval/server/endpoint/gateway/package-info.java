package io.nextval.server.endpoint.gateway;
