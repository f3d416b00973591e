/** What the commands that run until they are stopped share: their end, health and metrics. */
@NullMarked
package io.nextval.server.cli.service;

import org.jspecify.annotations.NullMarked;
