/**
 * The auditor's report on the accounts of a sequence, for {@code nextval audit} and the web page.
 */
@NullMarked
package io.nextval.server.auditreport;

import org.jspecify.annotations.NullMarked;
