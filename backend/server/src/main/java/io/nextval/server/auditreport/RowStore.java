package io.nextval.server.auditreport;

import java.util.List;

/** Keeps the rows of a table until the report is written, in memory or in a file. */
public interface RowStore extends Iterable<List<String>> {
    void add(List<String> row);
}
