/**
 * Splits the SQL scripts of other databases into statements and tokens, by the rules of their
 * {@code Dialect}. The parsers read through {@code Tokens}.
 */
@NullMarked
package io.nextval.server.cli.importing.script.lexer;

import org.jspecify.annotations.NullMarked;
