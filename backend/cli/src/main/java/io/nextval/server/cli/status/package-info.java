/**
 * Implements {@code nextval status}. {@link StatusQueries} reads a {@link ClusterStatus} from any
 * reachable node. {@link StatusText} renders it as text and {@link StatusJson} as JSON; {@link
 * LiveScreen} redraws it for {@code --watch}.
 *
 * <p>The JSON field names are the column names of the SQL views, and are a stable interface. Fields
 * that a node does not report are null in the JSON and omitted from the text.
 */
@NullMarked
package io.nextval.server.cli.status;

import org.jspecify.annotations.NullMarked;
