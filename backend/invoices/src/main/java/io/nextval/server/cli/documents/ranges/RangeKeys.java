package io.nextval.server.cli.documents.ranges;

import io.nextval.numbering.RowKey;
import io.nextval.rules.SummaryHash;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.command.value.Summary;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Compares the digest of a summarized range's keys with its documents. One thread.
 *
 * <p>A row often has only its id, while its key was {@code invoice.code@shop:42}, and the summary
 * does not say under which name a number was drawn. So this class spells the keys of each source in
 * every way that the sequence's known names allow. A source may also change its spelling once
 * within the range, as a table does that switches to a key column. Each spelling contains the id or
 * the key of the row, so a spelling that gives the digest proves that each number is on its row.
 *
 * <p>If the summary has its last key, that takes the place of the last document's. The caller
 * compares these two directly, and so can name the document.
 */
public final class RangeKeys {
    /** The limit on the sums that are tried for one source's change of spelling. */
    private static final int CHANGES_MAX = 200_000;

    private final SummarizedRange range;
    private final Summary summary;
    private final KnownNames known;
    private final Set<String> names;

    /** What the digest says about the keys. */
    public enum Outcome {
        SAME,
        /** At least one key differs, unless its table had a further name that is not known. */
        DIFFERENT,
        /** Some documents have only ids, and no account shows the name of their table any more. */
        UNKNOWN_NAME,
        /** No document has a key of the kind with which the numbers were drawn. */
        NOT_GIVEN,
        /** Some documents have a key, and others have none. */
        PARTLY_GIVEN,
        /** Some numbers have no document. */
        INCOMPLETE,
        DRAWN_WITHOUT_KEYS
    }

    RangeKeys(SummarizedRange range, KnownNames known) {
        this.range = range;
        this.summary = range.summary();
        this.known = known;
        this.names = known.rowKeyNames(range.account().series());
    }

    Outcome compare() {
        Long digest = summary.keyDigest();
        if (digest == null) {
            return Outcome.DRAWN_WITHOUT_KEYS;
        } else if (range.documents().noneMatch(this::hasKey)) {
            return Outcome.NOT_GIVEN;
        }
        int count = range.size();
        long rest = digest;
        if (!summary.lastKey().isEmpty()) {
            rest -= SummaryHash.ofKey(range.number(--count), summary.lastKey());
        }
        Map<String, List<NumberedDocument>> bySource = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            NumberedDocument document = range.document(i);
            if (document == null) {
                return Outcome.INCOMPLETE;
            } else if (!hasKey(document)) {
                return Outcome.PARTLY_GIVEN;
            }
            bySource.computeIfAbsent(document.source(), source -> new ArrayList<>()).add(document);
        }
        List<List<long[]>> spellings = bySource.values().stream().map(this::spellings).toList();
        if (gives(rest, spellings, RangeKeys::sums)
                || gives(rest, spellings, RangeKeys::sumsWithOneChange)) {
            return Outcome.SAME;
        }
        if (isOfKeyColumn() && range.documents().allMatch(known::hasIdForUuid)) {
            return Outcome.NOT_GIVEN;
        }
        return !known.hasTableName() && known.hasRowKeys(range.account()) && hasBareIds()
                ? Outcome.UNKNOWN_NAME
                : Outcome.DIFFERENT;
    }

    private boolean hasBareIds() {
        return range.documents()
                .anyMatch(
                        each ->
                                each.table() == NumberedDocument.EXPORT
                                        ? each.hasSerialIdAsKey()
                                        : each.rowKey().isEmpty());
    }

    /** Whether the numbers were drawn with the keys of a key column, as far as is known. */
    private boolean isOfKeyColumn() {
        return summary.lastKey().isEmpty()
                ? names.contains(RowKey.KEYED) && !known.hasTableName()
                : RowKey.uuidOf(summary.lastKey()) != null;
    }

    /** A described table never has the keys that an application has chosen. */
    private boolean hasKey(NumberedDocument document) {
        return !value(document).isEmpty()
                && (document.table() == NumberedDocument.EXPORT
                        || known.hasRowKeys(range.account()));
    }

    private static String value(NumberedDocument document) {
        return !document.key().isEmpty()
                ? document.key()
                : document.id().isEmpty() ? document.rowKey() : document.id();
    }

    /** Returns the terms of a source's documents in each spelling. */
    private List<long[]> spellings(List<NumberedDocument> documents) {
        Set<List<String>> spellings = new LinkedHashSet<>();
        spellings.add(documents.stream().map(RangeKeys::ownKey).toList());
        for (String name : names) {
            spellings.add(documents.stream().map(each -> keyUnder(name, each)).toList());
            spellings.add(documents.stream().map(each -> rowKeyOr(name, each)).toList());
        }
        List<long[]> terms = new ArrayList<>();
        for (List<String> keys : spellings) {
            long[] ofKeys = new long[keys.size()];
            for (int i = 0; i < ofKeys.length; i++) {
                ofKeys[i] = SummaryHash.ofKey(documents.get(i).number(), keys.get(i));
            }
            terms.add(ofKeys);
        }
        return terms;
    }

    private static String ownKey(NumberedDocument document) {
        return document.rowKey().isEmpty() ? value(document) : document.rowKey();
    }

    private static String keyUnder(String name, NumberedDocument document) {
        return new RowKey(name, KnownNames.folded(value(document)), 1).text();
    }

    /** The key of a row in a table where only the newer rows have a UUID. */
    private static String rowKeyOr(String name, NumberedDocument document) {
        if (!document.rowKey().isEmpty()) {
            return document.rowKey();
        }
        boolean hasUuid =
                document.table() == NumberedDocument.EXPORT
                        && RowKey.isUuid(KnownNames.folded(value(document)));
        return keyUnder(hasUuid ? RowKey.KEYED : name, document);
    }

    private static boolean gives(
            long digest, List<List<long[]>> sources, Function<List<long[]>, long[]> sums) {
        return DigestSearch.find(sources.stream().map(sums).toList(), digest) != null;
    }

    private static long[] sums(List<long[]> spellings) {
        return spellings.stream().mapToLong(terms -> LongStream.of(terms).sum()).toArray();
    }

    /**
     * The sums for documents that have one spelling up to some number, and another one after it.
     */
    private static long[] sumsWithOneChange(List<long[]> spellings) {
        LongStream.Builder sums = LongStream.builder();
        for (long[] before : spellings) {
            for (long[] after : spellings) {
                long sum = LongStream.of(after).sum();
                sums.add(sum);
                for (int i = 0; before != after && i < after.length; i++) {
                    sum += before[i] - after[i];
                    sums.add(sum);
                }
            }
        }
        return sums.build().limit(CHANGES_MAX).toArray();
    }
}
