/**
 * The documents of an application, from CSV or a query, and their comparison with the keys and
 * accounts of a sequence.
 */
@NullMarked
package io.nextval.server.cli.documents;

import org.jspecify.annotations.NullMarked;
