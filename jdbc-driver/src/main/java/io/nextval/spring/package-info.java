/**
 * Makes {@code jdbc:nextval:…} known to Spring Boot, which takes a driver only for the URLs of its
 * own list.
 *
 * <p>In: the environment of an application that starts. Out: one more property source, which names
 * the driver for each URL of Nextval's that has none.
 *
 * <p>What is dangerous: Spring Boot calls {@link io.nextval.spring.DriverClassListener} in every
 * application that has the driver, by {@code META-INF/spring.factories}, and does not start if it
 * cannot be loaded or throws. Only what Spring Boot 3.5 and all later versions have may be called.
 * Nothing else in the driver uses this package, so that it works without Spring.
 */
@NullMarked
package io.nextval.spring;

import org.jspecify.annotations.NullMarked;
