@NullMarked
package io.nextval.server.cli.console.result;

import org.jspecify.annotations.NullMarked;
