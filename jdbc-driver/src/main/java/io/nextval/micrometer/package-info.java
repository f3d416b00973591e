/**
 * Reports the driver's calls to Micrometer. Loaded only if the application has that library. Not
 * API.
 */
@NullMarked
package io.nextval.micrometer;

import org.jspecify.annotations.NullMarked;
