/**
 * Makes Spring Boot recognize {@code jdbc:nextval:…} URLs. By itself, Spring Boot infers the driver
 * class only for a fixed list of URLs.
 *
 * <p>At startup, {@link DriverClassListener} adds a property source that supplies the driver class
 * for each Nextval URL that has none.
 *
 * <p>Spring Boot loads the listener from {@code META-INF/spring.factories} in every application
 * that has the driver, and fails to start if the listener cannot be loaded or throws. The package
 * may call only API that Spring Boot 3.5 and all later versions have. No other package uses this
 * one, so the driver works without Spring.
 */
@NullMarked
package io.nextval.spring;

import org.jspecify.annotations.NullMarked;
