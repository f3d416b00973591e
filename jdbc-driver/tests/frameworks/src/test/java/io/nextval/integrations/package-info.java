/**
 * Tests of the wrapping driver with frameworks and real databases. Each test does what users of
 * that framework do, and the application's URL is all that is changed.
 */
@NullMarked
package io.nextval.integrations;

import org.jspecify.annotations.NullMarked;
