/** Makes the seeds of jqwik repeatable, in every module that uses it. */
@NullMarked
package io.nextval.seeds;

import org.jspecify.annotations.NullMarked;
