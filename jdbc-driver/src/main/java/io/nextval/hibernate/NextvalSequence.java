package io.nextval.hibernate;

import io.nextval.hibernate.mapping.RowOptions;
import io.nextval.jdbc.DocumentNumberer;

import org.hibernate.annotations.IdGeneratorType;
import org.hibernate.annotations.ValueGenerationType;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Generates an entity's id, or another attribute, from a sequence of a Nextval cluster, whichever
 * database stores the entity:
 *
 * <pre>{@code
 * @Id
 * @NextvalSequence("orders")
 * private Long id;
 * }</pre>
 *
 * <p>Specify the cluster with the persistence properties {@code nextval.url}, {@code nextval.user}
 * and {@code nextval.password}, or set {@code nextval.datasource} to a {@link javax.sql.DataSource}
 * for the cluster. The attribute's type must be long, int, short, one of their wrapper classes,
 * BigInteger, BigDecimal or String.
 *
 * <p>A String attribute gets the formatted text if the sequence has a FORMAT. Other attributes of
 * the entity can select the counter:
 *
 * <pre>{@code
 * @NextvalSequence(value = "invoices", series = "tenant", date = "issuedOn", key = "purchase")
 * private String number;
 * }</pre>
 *
 * <p>An id is assigned when the entity is persisted. Any other attribute is assigned when the
 * entity is inserted, unless it has a value by then. A blank text, and 0 in a primitive, count as
 * no value.
 *
 * <p>If Hibernate creates the sequence, and only numeric ids without a key, series, period, format
 * or accounts draw from it, it is {@code CACHE 1000 ORDER}: the ids keep their order, but a failure
 * of the cluster's leader leaves a gap. Any other new sequence is strict, and an existing sequence
 * keeps its kind.
 *
 * <p>Names follow SQL rules: they are folded to lower case unless they are in double quotes. In the
 * name or the schema, <code>{tenant}</code> is replaced by the session's tenant identifier.
 */
@IdGeneratorType(NextvalSequenceGenerator.class)
@ValueGenerationType(generatedBy = NextvalAttributeGenerator.class)
@Target({ElementType.FIELD, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface NextvalSequence {
    /** The sequence's name, without its schema. */
    String value();

    /** The sequence's schema. By default, the current schema of the connection to the cluster. */
    String schema() default "";

    /**
     * The least number of values that this JVM allocates at a time, from 1 to 10,000. With more
     * than 1, ids are unique but not ordered across JVMs, and unused ids are lost when the JVM
     * exits. With 1, each id is drawn on demand, in order across the cluster.
     *
     * <p>The default, 0, leaves it to the cluster's URL: ids keep that order, unless its property
     * {@code reserveSequences} names the sequence. Then they come from the JVM's reserve, 50 at
     * least. Formatted texts, the numbers of a key, a series or a period, and the revision numbers
     * of Envers are always drawn on demand.
     */
    int allocationSize() default 0;

    /**
     * The name of the attribute that holds an idempotency key. An entity with the same key gets the
     * same number, even if the application crashed before the first insert. The key must be set
     * before the number is generated. With {@link #settle()}, the numbers of one flush are drawn
     * together.
     *
     * <p>The key is the value's {@code toString()}. For an association it is that of the target's
     * id, and for a byte array it is PostgreSQL's hex format. A type without a stable string form
     * is rejected at startup.
     */
    String key() default "";

    /**
     * The name of the attribute that holds the series, for a sequence WITH SERIES. Its value
     * becomes text as that of a {@link #key()} does, and must be set before the number is
     * generated. An attribute with {@code @TenantId} stands for the session's tenant.
     */
    String series() default "";

    /**
     * The name of the attribute that holds the document's date, which selects the period and fills
     * the format. It must be a {@link java.time.LocalDate} or a {@link java.sql.Date}, and be set
     * before the number is generated. Without it, the cluster takes today's date in the sequence's
     * time zone.
     *
     * <p>With {@link #afterCommit()} and {@link #timeZone()}, it can also be an Instant, an
     * OffsetDateTime or a ZonedDateTime, whose day in that zone counts, or a LocalDateTime, which
     * is a time in that zone.
     */
    String date() default "";

    /**
     * Whether the number is drawn after the document has committed, so that a rollback leaves no
     * gap. The row commits with NULL or its {@link #placeholder()}, and a background thread stores
     * and settles its number; {@link NextvalDocuments#await} waits for that. After a crash or an
     * outage, any instance of the application completes the work.
     *
     * <p>It requires a {@link #keyColumn()}, a sequence WITH ACCOUNTS, and an id that is a String,
     * an integer or a UUID. It excludes {@link #key()} and {@link #settle()}. A {@link #date()}
     * that is null, is no timestamp and has {@code updatable = false} becomes today's date in the
     * sequence's time zone. A final document must not be deleted or redated.
     */
    boolean afterCommit() default false;

    /**
     * With {@link #afterCommit()}, the column with the UUID that says which document a row is. It
     * can be the id's column, that of another attribute, or one that the entity does not map and a
     * column default fills. By default it is {@code nextval_key}, which {@code nextval attach} adds
     * to a table, and Hibernate to each table that it creates. The start fails if the table lacks
     * it.
     *
     * <p>A UUID or String attribute that is null at the insert gets a random UUID. No update of the
     * entity writes the column. To add the column to a table that has been numbered without it,
     * follow docs/reference/attach.md.
     */
    String keyColumn() default "";

    /**
     * With {@link #afterCommit()}, the timestamp column, such as {@code updated_at}, that gets the
     * current time when the row gets its number. The entity need not map it. It must not be the
     * column of the {@link #date()} or of the {@code @Version}.
     */
    String touchColumn() default "";

    /**
     * With {@link #afterCommit()}, the value that stands for no number beside NULL, such as {@code
     * ""}, {@code "/"} or {@code "0"}. An entity without a number is inserted with it, so the
     * column can be NOT NULL, and the attribute a primitive. By default there is none.
     */
    String placeholder() default RowOptions.NO_PLACEHOLDER;

    /**
     * With {@link #afterCommit()}, the SQL condition for the rows of this sequence, such as {@code
     * kind = 'invoice'}, if the entity has other rows too.
     */
    String where() default "";

    /**
     * With {@link #afterCommit()}, a class that learns of each numbered document at least once.
     * Hibernate creates it as it does an entity listener, so Spring and CDI can inject into it.
     */
    Class<? extends DocumentNumberer.Listener> listener() default DocumentNumberer.Listener.class;

    /**
     * Whether the number is drawn in the transaction and follows it, in a sequence WITH ACCOUNTS.
     * After a commit, the row is read and its number is settled. After a rollback, a number with a
     * {@link #key()} stays open for the retry, and one without is voided. If the outcome is
     * unknown, it stays open. A background thread settles the open numbers whose rows exist, so a
     * crash needs no application code.
     *
     * <p>The insert fails if its number belongs to another row, or contradicts its date. A failure
     * to settle is logged, and never fails the transaction. The attribute must be the entity's id
     * or a top-level attribute.
     */
    boolean settle() default false;

    /**
     * The name of the entity's attribute or method that says whether the document is final. A draft
     * gets no number; the insert or update that makes it final draws one, once. A boolean must be
     * true, and any other value must not be null. Without {@link #afterCommit()}, the entity needs
     * a {@link #key()} or a {@code @Version}, so that two concurrent transactions cannot each store
     * a number.
     *
     * <p>With {@link #afterCommit()}, it can also be a SQL condition on the table's columns, such
     * as {@code finalized_at IS NOT NULL}. A final document must stay final.
     */
    String when() default "";

    /**
     * The start value, used when the sequence is created. If existing rows already have this value
     * or a later one, the sequence starts after them.
     */
    long startWith() default 1;

    /**
     * Whether the table may have rows whose numbers the sequence has not reached. By default, such
     * a row fails the start or the first insert, because the sequence would repeat its number. With
     * true, the driver does not read the table, and a new sequence begins at {@link #startWith()}.
     */
    boolean ignoreExistingRows() default false;

    /** The increment, used when the sequence is created. Must not be 0. */
    long incrementBy() default 1;

    /**
     * The sequence's FORMAT, such as <code>INV/{YY}-{EE}/{N:6}</code>. Used when the sequence is
     * created or validated.
     */
    String format() default "";

    /** The period that has a counter of its own. Used when the sequence is created or validated. */
    Period per() default Period.NONE;

    /**
     * The month in which the fiscal year begins, from 1 to 12. A month after January requires
     * {@code per = YEAR}. Used when the sequence is created or validated.
     */
    int startingMonth() default 1;

    /**
     * The day of {@link #startingMonth()} on which the fiscal year begins. Used when the sequence
     * is created or validated.
     */
    int startingDay() default 1;

    /**
     * Whether a counter refuses a date before its latest one. Used when the sequence is created or
     * validated.
     */
    boolean datesInOrder() default false;

    /**
     * The time zone in which the cluster determines today's date, and in which a timestamp becomes
     * a day, such as {@code Asia/Kolkata}. Used when the sequence is created or validated.
     */
    String timeZone() default "";

    /**
     * The age at which the cluster replaces settled accounts with summaries, such as {@code 400
     * days}. Their keys, and who drew each number and when, are then gone for good. It requires
     * {@link #afterCommit()} or {@link #settle()}. Used when the sequence is created or validated;
     * without it, any setting of the sequence is accepted.
     */
    String summarizeAfter() default "";

    /** The periods that can have a counter each. */
    enum Period {
        /** The annotation specifies no period. */
        NONE,
        /** A calendar year, or a fiscal year from {@link NextvalSequence#startingMonth()}. */
        YEAR,
        /** A calendar month. */
        MONTH,
        /** A day. */
        DAY,
        /** A week of ISO 8601, from Monday to Sunday. */
        WEEK
    }
}
