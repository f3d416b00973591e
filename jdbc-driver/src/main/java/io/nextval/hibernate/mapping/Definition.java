package io.nextval.hibernate.mapping;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.SummaryAge;

import org.hibernate.MappingException;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The validated definition of a sequence, from an annotation.
 *
 * @param hasAllocationSize false if the annotation has none, so that the size only holds for a
 *     reserve
 */
public record Definition(
        String where,
        boolean isPrimitive,
        boolean isRevision,
        SequenceName sequence,
        int allocationSize,
        boolean hasAllocationSize,
        boolean ignoresRows,
        String key,
        String series,
        String date,
        long startWith,
        long incrementBy,
        SeriesOptions options,
        @Nullable SummaryAge summarizeAfter,
        boolean settle,
        String when,
        boolean afterCommit,
        RowOptions rows,
        Class<? extends DocumentNumberer.Listener> listener) {
    private static final int ALLOCATION_MAX = 10_000;
    private static final int RESERVE_ALLOCATION = 50;
    private static final int CACHE_OF_IDS = 1_000;

    public static Definition of(NextvalSequence annotation, Member member) {
        String where = where(member);
        boolean hasAllocationSize = annotation.allocationSize() != 0;
        int allocationSize = hasAllocationSize ? annotation.allocationSize() : RESERVE_ALLOCATION;
        if (allocationSize < 1 || allocationSize > ALLOCATION_MAX) {
            throw new MappingException(
                    where
                            + ": allocationSize is "
                            + allocationSize
                            + ", but must be 1 to "
                            + ALLOCATION_MAX);
        }
        if (annotation.incrementBy() == 0) {
            throw new MappingException(where + ": incrementBy must not be 0");
        }
        SequenceName sequence;
        try {
            sequence = SequenceName.of(annotation.schema(), annotation.value(), where);
        } catch (IllegalArgumentException e) {
            throw new MappingException(e.getMessage());
        }
        return new Definition(
                where,
                type(member).isPrimitive(),
                isRevisionNumber(member),
                sequence,
                isRevisionNumber(member) ? 1 : allocationSize,
                hasAllocationSize,
                annotation.ignoreExistingRows(),
                annotation.key(),
                annotation.series(),
                annotation.date(),
                annotation.startWith(),
                annotation.incrementBy(),
                SeriesOptions.of(annotation, where),
                summarizeAfter(annotation, where),
                annotation.settle(),
                annotation.when(),
                annotation.afterCommit(),
                RowOptions.of(annotation),
                annotation.listener());
    }

    /** Envers orders the history by this attribute, so it needs the order across JVMs. */
    public static boolean isRevisionNumber(Member member) {
        return member instanceof AnnotatedElement element
                && Arrays.stream(element.getAnnotations())
                        .map(each -> each.annotationType().getName())
                        .anyMatch("org.hibernate.envers.RevisionNumber"::equals);
    }

    private static @Nullable SummaryAge summarizeAfter(NextvalSequence annotation, String where) {
        if (annotation.summarizeAfter().isEmpty()) {
            return null;
        } else if (!annotation.settle() && !annotation.afterCommit()) {
            throw new MappingException(
                    where
                            + ": summarizeAfter requires afterCommit or settle, because only settled accounts are summarized");
        }
        SummaryAge age = SummaryAge.parse(annotation.summarizeAfter());
        if (age == null) {
            throw new MappingException(
                    "%s: summarizeAfter is \"%s\", but must be a duration from 1 second to 100 years, such as \"400 days\""
                            .formatted(where, annotation.summarizeAfter()));
        }
        return age;
    }

    /**
     * Whether a value of the attribute is no number: null, a blank text, 0 in a primitive, or the
     * placeholder.
     */
    public boolean isUnset(@Nullable Object value) {
        return value == null
                || (value instanceof String text && text.isBlank())
                || rows.isPlaceholder(value)
                || (isPrimitive && value instanceof Number number && number.longValue() == 0);
    }

    /** Whether the application may not change the number after the insert. */
    public boolean isFixed() {
        return keepsAccounts() || !when.isEmpty();
    }

    /** Whether {@code when} is a condition for the database, and not the name of a member. */
    public boolean whenIsSql() {
        return afterCommit
                && !when.isEmpty()
                && !when.chars().allMatch(Character::isJavaIdentifierPart);
    }

    public boolean keepsAccounts() {
        return settle || afterCommit;
    }

    public boolean hasListener() {
        return listener != DocumentNumberer.Listener.class;
    }

    /** The value of the attribute without a number. */
    public @Nullable Object unset(Object number) {
        return !isPrimitive
                ? null
                : number instanceof Long
                        ? (Object) 0L
                        : number instanceof Integer ? (Object) 0 : (Object) (short) 0;
    }

    /** Whether each number is drawn when it is needed, and never ahead. */
    public boolean drawsOnDemand() {
        return isFixed() || !key.isEmpty() || !date.isEmpty() || options.hasCounters();
    }

    /** Refuses to create a sequence from which this attribute could never draw. */
    public void checkCreatable() {
        if (!date.isEmpty() && !options.isDated()) {
            throw new MappingException(
                    where
                            + ": cannot create the sequence "
                            + sequence
                            + ", because date is set, but the annotation has no period and no date in its format; set per or format, or create the sequence with SQL");
        }
        if (date.isEmpty() && options.isDated() && options.timeZone().isEmpty()) {
            throw new MappingException(
                    where
                            + ": cannot create the sequence "
                            + sequence
                            + ", because its period or format needs a date; set date or timeZone");
        }
    }

    /** Whether it asks for no key, series, period, format, time zone or accounts. */
    boolean isPlain() {
        return !drawsOnDemand() && options.sql().isEmpty();
    }

    /**
     * The statement that creates the sequence, with the bounds that a start below zero needs.
     *
     * @param isStrict false for an ordered sequence; a cluster with a node before 0.10.0 accepts
     *     that statement too, and creates a strict one
     */
    public String createSql(SequenceName name, long start, boolean isStrict) {
        String bound =
                incrementBy > 0 && start < 1
                        ? " MINVALUE " + start
                        : incrementBy < 0 && start > -1 ? " MAXVALUE " + start : "";
        return "CREATE SEQUENCE IF NOT EXISTS "
                + name.sql()
                + " START WITH "
                + start
                + " INCREMENT BY "
                + incrementBy
                + bound
                + (isStrict ? "" : " CACHE " + CACHE_OF_IDS + " ORDER")
                + options.sql()
                + (keepsAccounts() ? " WITH ACCOUNTS" : "")
                + (summarizeAfter == null ? "" : " " + summarizeAfter.clauses());
    }

    static String where(Member member) {
        return member.getDeclaringClass().getName() + '.' + member.getName();
    }

    /** The class of the attribute that this is the field or the getter of. */
    public static Class<?> type(Member member) {
        return member instanceof Field field ? field.getType() : ((Method) member).getReturnType();
    }

    /** Merges the creation options of two annotations for one sequence; 1 counts as unspecified. */
    public Definition and(Definition other) {
        SeriesOptions merged = options.orElse(other.options);
        List<String> differences = new ArrayList<>(other.options.differences(merged));
        if (summarizeAfter != null
                && other.summarizeAfter != null
                && !summarizeAfter.equals(other.summarizeAfter)) {
            differences.add(
                    "summarizeAfter is %s in one and %s in the other"
                            .formatted(summarizeAfter, other.summarizeAfter));
        }
        if (!differences.isEmpty()) {
            throw new MappingException(
                    where
                            + " and "
                            + other.where
                            + " share the sequence "
                            + sequence
                            + ", but describe it differently: "
                            + String.join("; ", differences));
        }
        return new Definition(
                where,
                isPrimitive,
                isRevision,
                sequence,
                allocationSize,
                hasAllocationSize,
                ignoresRows,
                key,
                series,
                date,
                both("startWith", startWith, other.startWith, other),
                both("incrementBy", incrementBy, other.incrementBy, other),
                merged,
                summarizeAfter != null ? summarizeAfter : other.summarizeAfter,
                settle || other.settle,
                when,
                afterCommit || other.afterCommit,
                rows,
                listener);
    }

    private long both(String attribute, long mine, long others, Definition other) {
        if (mine != others && mine != 1 && others != 1) {
            throw new MappingException(
                    where
                            + " and "
                            + other.where
                            + " share the sequence "
                            + sequence
                            + ", but "
                            + attribute
                            + " is "
                            + mine
                            + " in one and "
                            + others
                            + " in the other");
        }
        return mine == 1 ? others : mine;
    }
}
