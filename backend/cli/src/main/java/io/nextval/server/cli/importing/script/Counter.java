package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Unknown;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The state of a sequence or auto-increment column at the current point of a file. */
final class Counter extends Named {
    private static final int BIGINT_BITS = 64;

    final boolean quoted;

    /** False if there is only a position or a use, as in a dump without definitions. */
    boolean defined;

    boolean temporary;
    String type = "bigint";
    boolean unsigned;
    BigInteger increment = BigInteger.ONE;
    BigInteger cache = BigInteger.ONE;
    boolean cycle;
    boolean exhausted;
    @Nullable BigInteger minimum;
    @Nullable BigInteger maximum;
    @Nullable BigInteger start;

    /** The values of a column whose explicit values advance the counter, as with AUTO_INCREMENT. */
    @Nullable Extremes follows;

    /** The table that it is moved and dropped with. */
    @Nullable Table owner;

    /** The values of all its columns, at the end of the file. */
    final Extremes values = new Extremes();

    /** The types of these columns, by table and column. */
    private final Map<String, String> columnTypes = new TreeMap<>();

    private final Dialect dialect;

    /** Its first value, once a later START can no longer change that. */
    private @Nullable BigInteger first;

    private @Nullable BigInteger last;
    private @Nullable BigInteger next;

    /** The last value of the block that CACHE reserved, which is what the database stores. */
    private @Nullable BigInteger reserved;

    /** Why its position is unknown; a later statement may give one. */
    private @Nullable Unknown lost;

    /** Why even its definition is unknown. */
    private @Nullable Unknown failed;

    Counter(Place place, boolean quoted, Dialect dialect) {
        super(place);
        this.quoted = quoted;
        this.dialect = dialect;
    }

    /** Copies the options of another counter, for a column with these values. */
    void copyOptions(Counter other, Extremes column) {
        unsigned = other.unsigned;
        increment = other.increment;
        cache = other.cache;
        cycle = other.cycle;
        minimum = other.minimum;
        maximum = other.maximum;
        start = other.start;
        failed = other.failed;
        follows = other.follows == null ? null : column;
    }

    /** Records a column that it fills at the end of the file. */
    void fills(Table table, Column column) {
        columnTypes.put(
                table.place.object() + "." + column.name,
                column.type + (column.unsigned ? " unsigned" : ""));
    }

    /** Sets the last issued value. */
    void gave(BigInteger value) {
        at(value, null);
    }

    /** Sets the next value; null means the start value. */
    void gives(@Nullable BigInteger value) {
        at(null, value == null ? start() : value);
    }

    private void at(@Nullable BigInteger given, @Nullable BigInteger coming) {
        last = given;
        next = coming;
        reserved = null;
        lost = null;
    }

    /** {@code setval}, which in MariaDB never moves a sequence back. */
    void set(BigInteger value, boolean called) {
        BigInteger coming = called ? value.add(increment) : value;
        if (dialect != Dialect.MYSQL) {
            at(called ? value : null, called ? null : value);
        } else if (!isBeyond(upcoming(), coming)) {
            last = called ? value : null;
            next = called ? null : value;
            reserved = reserved != null && !isBeyond(coming, reserved) ? reserved : null;
        }
    }

    /** The file itself draws a value; null if it is not known which. */
    @Nullable BigInteger draw() {

        if (lost != null || failed != null || !defined) {
            return null;
        }
        catchUp();
        BigInteger value = upcoming();
        BigInteger end = ascending() ? maximum() : minimum();
        if (cycle && isBeyond(value, end)) {
            value = ascending() ? minimum() : maximum();
            reserved = null;
        }
        if (dialect.storesCachedBlock() && (reserved == null || isBeyond(value, reserved))) {
            BigInteger steps =
                    end.subtract(value)
                            .divide(increment)
                            .min(cache.subtract(BigInteger.ONE))
                            .max(BigInteger.ZERO);
            reserved = value.add(increment.multiply(steps));
        }
        last = value;
        next = null;
        return value;
    }

    /** Before its options change: the cached block is given up, and START no longer moves it. */
    void beforeChange() {
        giveUpCache();
        if (dialect == Dialect.MYSQL
                && last != null) { // it stores the next value, so a new step comes after it
            next = upcoming();
            last = null;
        }
        if (first == null && dialect.storesCachedBlock()) {
            first = start();
        }
    }

    private void giveUpCache() {
        if (reserved != null) {
            last = reserved;
            next = null;
            reserved = null;
        }
    }

    /** Marks the position as unknown. */
    void lose(Unknown why) {
        lost = lost == null ? why : lost;
    }

    /** Marks both the definition and the position as unknown. */
    void fail(Unknown why) {
        failed = failed == null ? why : failed;
    }

    private void catchUp() {
        BigInteger extreme =
                follows == null ? null : ascending() ? follows.greatest() : follows.least();
        if (extreme != null && !isBeyond(upcoming(), extreme)) {
            last = extreme;
            next = null;
        }
    }

    private BigInteger upcoming() {
        return last != null
                ? last.add(increment)
                : next != null ? next : first != null ? first : start();
    }

    /** Whether the sequence reaches the value after the other one. */
    private boolean isBeyond(BigInteger value, BigInteger other) {
        return value.compareTo(other) == (ascending() ? 1 : -1);
    }

    private boolean ascending() {
        return increment.signum() >= 0;
    }

    private BigInteger start() {
        if (start != null) {
            return start;
        }
        return ascending() ? minimum() : maximum();
    }

    /** Where RESTART begins. Oracle forgets the START, and begins at the bound. */
    private BigInteger restart() {
        if (dialect != Dialect.ORACLE) {
            return start();
        }
        return ascending() ? minimum() : maximum();
    }

    private BigInteger minimum() {
        if (minimum != null) {
            return minimum;
        }
        return ascending() ? BigInteger.ONE : limit().negate().subtract(BigInteger.ONE);
    }

    private BigInteger maximum() {
        if (maximum != null) {
            return maximum;
        }
        return ascending() ? limit() : BigInteger.ONE.negate();
    }

    private BigInteger limit() {
        int bits = bits(type);
        return BigInteger.ONE.shiftLeft(unsigned ? bits : bits - 1).subtract(BigInteger.ONE);
    }

    private static int bits(String type) {
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "tinyint" -> 8;
            case "smallint", "smallserial", "serial2", "int2" -> 16;
            case "mediumint" -> 24;
            case "int", "integer", "serial", "serial4", "int4" -> 32;
            default -> BIGINT_BITS;
        };
    }

    /** The name of its type in PostgreSQL. */
    private String typeName() {
        int bits = dialect.columnsHaveSequences() ? bits(type) : BIGINT_BITS;
        return bits == 16 ? "smallint" : bits == 32 ? "integer" : "bigint";
    }

    /**
     * The counter's state at the end of the file.
     *
     * @param remedy what to do if it is unknown
     * @param database what to call its database; empty if there is no need to
     * @param doubts what the file leaves open
     * @param columns whether the values of its columns count if the file gives a position
     */
    Found found(String remedy, String database, Doubts doubts, boolean columns) {
        catchUp();
        giveUpCache();
        boolean said = exhausted || last != null || next != null;
        BigInteger position = upcoming();
        Unknown unknown = failed != null ? failed : lost;
        if (unknown == null && (columns || !said || follows != null) && !cycle) {
            unknown = values.unknown;
        }
        String doubt = "";
        if (unknown != null) {
            doubt = unknown.describe(remedy);
            position = null;
        } else if (exhausted && defined) {
            position = ascending() ? maximum().add(increment) : minimum().add(increment);
        } else if (!said || !defined) {
            Doubts.Answer answer = doubts.about(this);
            doubt = answer.doubt();
            position = answer.atStart() ? position : null;
        }
        return new Found(
                database,
                place.schema(),
                place.object(),
                place.column(),
                quoted,
                typeName(),
                increment,
                minimum(),
                maximum(),
                cycle,
                restart(),
                last,
                position,
                said,
                values.least(),
                values.greatest(),
                columnTypes,
                owner != null,
                doubt);
    }
}
