package io.nextval.server.cli.importing.source;

import io.nextval.server.cli.ids.RangeRecord;

/** A sequence of PostgreSQL whose bounds and position are those of a range from a cluster. */
public record RangedSequence(String source, String name, RangeRecord range) implements Finding {}
