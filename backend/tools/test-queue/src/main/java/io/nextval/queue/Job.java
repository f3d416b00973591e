package io.nextval.queue;

import java.util.List;

/**
 * What a worker runs at one time: the tests of some classes that match a tag expression.
 *
 * @param seconds how long it is expected to take
 * @param alone whether no other job may run beside it
 */
record Job(Suite suite, List<String> classes, String tags, int seconds, boolean alone) {}
