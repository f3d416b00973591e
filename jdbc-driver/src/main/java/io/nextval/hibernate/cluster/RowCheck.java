package io.nextval.hibernate.cluster;

import static io.nextval.client.LogText.oneLine;

import static java.util.Objects.requireNonNullElse;

import io.nextval.client.sequences.SequencePosition;
import io.nextval.hibernate.mapping.IdType;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.SeriesOptions;
import io.nextval.numbering.SequenceName;
import io.nextval.rules.SqlQuotes;

import org.hibernate.tool.schema.spi.SchemaManagementException;

import java.math.BigInteger;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;

/**
 * Refuses a sequence that would repeat the numbers of existing rows. Used by one thread.
 *
 * <p>Other instances may insert meanwhile. So a refusal rests on a position that was read after the
 * rows: a number that the sequence had issued before is then behind that position. Rows past the
 * sequence's end do not count, because old instances write there during a cut-over and on the way
 * back.
 *
 * <p>Only an id is sure to have an index. Other columns, and texts, are therefore read only while
 * the sequence would issue 1.
 */
final class RowCheck {
    private static final String UNLESS_INTENDED =
            ". If these rows are intended, set ignoreExistingRows = true in the annotation";

    private final NextvalCluster cluster;
    private final SequenceName sequence;
    private final ExistingRows rows;

    RowCheck(NextvalCluster cluster, SequenceName sequence, ExistingRows rows) {
        this.cluster = cluster;
        this.sequence = sequence;
        this.rows = rows;
    }

    /**
     * Checks the tables of the sequence's attributes.
     *
     * @throws SchemaManagementException if one has a number that the sequence would issue
     */
    void run(List<MappedAttribute> users) throws SQLException {
        SequencePosition position = cluster.position(sequence);
        if (position.next() == null && !position.beginsAtOne()) {
            return;
        }
        SeriesOptions options = requireNonNullElse(cluster.options(sequence), SeriesOptions.NONE);
        for (MappedAttribute each : users) {
            boolean isPlain = each.type() != IdType.STRING && !options.hasCounters();
            if (!each.ownsItsColumn() || !((isPlain && each.isId()) || position.beginsAtOne())) {
                continue;
            }
            if (position.next() == null && !options.hasCounters()) {
                return; // it cycles
            } else if (isPlain) {
                checkPosition(each, position);
            } else {
                checkStart(each, options);
            }
        }
    }

    private void checkPosition(MappedAttribute attribute, SequencePosition before)
            throws SQLException {
        BigInteger used = rows.ahead(attribute, before);
        if (used == null || !before.hasAhead(used) || !cluster.position(sequence).hasAhead(used)) {
            return;
        }
        cluster.claim(sequence); // moves the sequence past the ids of a replaced optimizer
        SequencePosition now = cluster.position(sequence);
        if (!now.hasAhead(used)) {
            return;
        }
        String advance = "SELECT advance(%s, %s)".formatted(literal(), used);
        if (cluster.isTemporary()) {
            // A node in memory cannot know what the tests' fixtures have stored.
            BigInteger next = used.add(BigInteger.valueOf(now.increment()));
            if (next.bitLength() < Long.SIZE && attribute.type().holds(next.longValue())) {
                cluster.execute(advance);
            }
            return;
        }
        throw new SchemaManagementException(
                "there are rows with %s up to %s, but the Nextval sequence %s returns %s next, so it would repeat their numbers. Run %s on the cluster%s"
                        .formatted(
                                attribute.definition().where(),
                                used,
                                sequence,
                                now.next(),
                                advance,
                                UNLESS_INTENDED));
    }

    /** Rows with texts or counters do not show how far the sequence must advance. */
    private void checkStart(MappedAttribute attribute, SeriesOptions options) throws SQLException {
        if (cluster.isTemporary()) {
            return; // it begins at 1 with every JVM, and its tests have no place to advance it
        }
        // Without a date of its own, no document can fall into an earlier year.
        boolean isOfToday =
                attribute.definition().date().isEmpty() && !options.timeZone().isEmpty();
        LocalDate today = isOfToday ? LocalDate.now(ZoneId.of(options.timeZone())) : null;
        Object example =
                rows.example(
                        attribute, FormatShape.of(options.format(), options.calendar(), today));
        if (example == null || !cluster.position(sequence).beginsAtOne()) {
            return;
        }
        throw new SchemaManagementException(
                "there are rows with %s, such as %s, but the Nextval sequence %s begins at 1, so it would repeat their numbers in their series and period. Run %s%s"
                        .formatted(
                                attribute.definition().where(),
                                oneLine(example.toString()),
                                sequence,
                                options.hasCounters()
                                        ? "ALTER SEQUENCE %s ADVANCE COUNTERS (series, date, last number) on the cluster, with an entry for each series and period that has rows"
                                                .formatted(sequence.readable())
                                        : "SELECT advance(%s, last number) on the cluster"
                                                .formatted(literal()),
                                UNLESS_INTENDED));
    }

    private String literal() {
        return SqlQuotes.literal(sequence.readable());
    }
}
