package io.nextval.server.cli.importing.source;

import io.nextval.server.cli.ids.ColumnRange;
import io.nextval.server.cli.importing.script.Dump;
import io.nextval.server.cli.importing.script.Found;
import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** Reads sequences from a dump, and names them as an import from the live database would. */
public final class FileSource {
    private final Dump dump;
    private final ReadOptions options;
    private final Map<String, IdRange> ranges = new HashMap<>();

    public FileSource(Dump dump, ReadOptions options) {
        this.dump = dump;
        this.options = options;
    }

    /** Reads the given schemas, or all of the file's schemas if the list is empty. */
    public List<Finding> read(List<String> schemas) {
        for (String schema : schemas) {
            if (dump.found().stream().noneMatch(found -> isIn(found, schema))) {
                TreeSet<String> known = new TreeSet<>();
                dump.found().stream()
                        .filter(found -> !found.isUnreadPart())
                        .forEach(found -> known.add(found.schema()));
                throw StartupException.usage(
                        "the file has no sequences in a schema '"
                                + schema
                                + "'; it has sequences in "
                                + String.join(", ", known));
            }
        }
        List<Finding> findings = new ArrayList<>();
        for (Found found : dump.found()) {
            String name = name(found);
            boolean in = schemas.isEmpty() || schemas.stream().anyMatch(s -> isIn(found, s));
            if (found.isUnreadPart()) {
                findings.add(new Unreadable("other sequences of the file", "?", found.doubt()));
            } else if (in && options.wanted().test(name)) {
                findings.add(finding(found, source(found), name));
                BigInteger least = found.least();
                BigInteger greatest = found.greatest();
                if (least != null && greatest != null) {
                    ranges.put(source(found), new IdRange(least, greatest));
                }
            }
        }
        return findings;
    }

    /** The range of the ids in the file's data for a finding; null if it has none. */
    public @Nullable IdRange range(Finding finding) {
        return ranges.get(finding.source());
    }

    private static boolean isIn(Found found, String schema) {
        return schema.equalsIgnoreCase(found.schema())
                || schema.equalsIgnoreCase(found.database() + "." + found.schema());
    }

    private static String source(Found found) {
        StringBuilder source = new StringBuilder(found.column() == null ? "sequence " : "column ");
        for (String part : List.of(found.database(), found.schema())) {
            source.append(part).append(part.isEmpty() ? "" : ".");
        }
        source.append(found.object());
        return found.column() == null ? source.toString() : source + "." + found.column();
    }

    private String name(Found found) {
        String column = found.column();
        return column == null
                ? fold(found.object())
                : options.columnName(fold(found.object()), fold(column));
    }

    private String fold(String name) {
        return switch (dump.dialect()) {
            case POSTGRESQL, STANDARD -> name;
            case MYSQL, SQL_SERVER -> Folding.AS_WRITTEN_THERE.fold(name);
            case ORACLE, DB2, H2 -> Folding.UPPER_CASE_THERE.fold(name);
        };
    }

    private Finding finding(Found found, String source, String name) {
        if (TextFile.hasUndecodable(name)) {
            return new Unreadable(
                    source.replace(TextFile.UNDECODABLE, '?'),
                    name.replace(TextFile.UNDECODABLE, '?'),
                    "the name is not in UTF-8; use --encoding, such as windows-1252 for Latin-1");
        }
        if (isAmbiguous(found)) {
            return new Unreadable(
                    source,
                    name,
                    "the dialect of the file is unknown, so the name in the cluster may"
                            + " be "
                            + name.toLowerCase(Locale.ROOT)
                            + "; specify --dialect");
        }
        BigInteger next = found.next();
        if (next == null) {
            return new Unreadable(source, name, found.doubt());
        } else if (found.isAssumedUnused() && !options.assumeUnused()) {
            return new Unreadable(
                    source,
                    name,
                    "the file does not give its current position; import from the database, or add --assume-unused if it has issued no value");
        }
        try {
            SourceSequence sequence =
                    new SourceSequence(
                            source,
                            name,
                            found.type(),
                            found.increment(),
                            found.minimum(),
                            found.maximum(),
                            found.cycle(),
                            found.start(),
                            last(found, next),
                            next,
                            found.doubt(),
                            List.of(),
                            found.owned());
            boolean compares = options.compareColumns() || !found.said();
            @Nullable BigInteger extreme = sequence.ascending() ? found.greatest() : found.least();
            return sequence.beyond(compares && extreme != null ? new BigDecimal(extreme) : null)
                    .filling(columns(found));
        } catch (IllegalArgumentException e) {
            return new Unreadable(source, name, String.valueOf(e.getMessage()));
        }
    }

    /** Other dialects give the same type names other ranges. */
    private List<ColumnRange> columns(Found found) {
        List<ColumnRange> columns = new ArrayList<>();
        if (dump.dialect() == Dialect.POSTGRESQL || dump.dialect() == Dialect.MYSQL) {
            found.columnTypes().forEach((name, type) -> columns.add(ColumnRange.of(name, type)));
        }
        return columns;
    }

    /**
     * The last value as a live database reports it. Only PostgreSQL records whether the value
     * before the next one was issued.
     */
    private @Nullable BigInteger last(Found found, BigInteger next) {
        boolean fresh = next.equals(found.start());
        return found.last() != null || fresh || dump.dialect() == Dialect.POSTGRESQL
                ? found.last()
                : next.subtract(found.increment());
    }

    /**
     * Whether the name is quoted and in upper case, so that its folding depends on the unknown
     * dialect.
     */
    private boolean isAmbiguous(Found found) {
        String name = found.object();
        return dump.dialect() == Dialect.STANDARD
                && found.quoted()
                && name.equals(name.toUpperCase(Locale.ROOT))
                && !name.equals(name.toLowerCase(Locale.ROOT));
    }
}
