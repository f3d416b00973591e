/**
 * What {@code nextval status} shows. {@code StatusQueries} reads a {@code ClusterStatus} from any
 * node that answers; {@code StatusText} makes lines of it for people, {@code StatusJson} an object
 * for programs, and {@code LiveScreen} draws the lines again and again.
 *
 * <p>The names in the JSON are those of the columns of the SQL views, and a promise. Nodes of older
 * versions say less; what they do not say is null, or left out of the text.
 */
@NullMarked
package io.nextval.server.cli.status;

import org.jspecify.annotations.NullMarked;
