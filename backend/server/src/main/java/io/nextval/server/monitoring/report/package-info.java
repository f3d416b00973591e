/**
 * The auditor's report on the accounts of a sequence, for {@code nextval audit} and the web page.
 */
@NullMarked
package io.nextval.server.monitoring.report;

import org.jspecify.annotations.NullMarked;
