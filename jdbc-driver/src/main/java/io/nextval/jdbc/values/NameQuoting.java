package io.nextval.jdbc.values;

import io.nextval.rules.SqlQuotes;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * How names are written in SQL: which need quotes. The driver has no grammar, so it has its own
 * list of the words that the server's grammar reserves; a test holds the two equal.
 */
public final class NameQuoting {
    private static final Pattern PLAIN = Pattern.compile("[a-z_][a-z0-9_$]{0,62}");

    /** Reserved here and in SQL:2003. */
    private static final Set<String> STANDARD =
            words(
                    """
                    all alter and any array as asymmetric authorization begin
                    between binary both call case cast check collate column
                    constraint corresponding create cross cube current
                    current_date current_default_transform_group current_path
                    current_role current_time current_timestamp
                    current_transform_group_for_type current_user cursor date
                    decimal default delete describe distinct do drop else end
                    escape except false fetch filter for foreign from full grant
                    group grouping having in inner insert intersect interval
                    into is join lateral leading left like localtime
                    localtimestamp member merge multiset natural new not null on
                    only or order outer over overlaps partition primary range
                    recursive references right rollup row rows select
                    session_user set similar some specific submultiset symmetric
                    system_user table tablesample then time timestamp to
                    trailing true union unique unnest update user using values
                    when where window with within
                    """);

    /** Reserved here, but not in SQL:2003. */
    private static final Set<String> OWN =
            words(
                    """
                    analyse analyze asc asof collation concurrently contains
                    convert current_catalog current_schema datetime deferrable
                    define desc equals explain extend freeze ilike initially
                    isnull json_scope limit match_condition match_recognize
                    measure minus next notnull offset ordinal pattern period
                    permute placing precedes qualify reset returning safe_cast
                    safe_offset safe_ordinal skip stream succeeds try_cast
                    uescape unsigned upsert uuid variadic variant verbose
                    """);

    /** Words with a meaning of their own that may be names all the same. */
    private static final Set<String> FREE =
            words(
                    """
                    cache comment currval discard groups lastval nextval nocache
                    nocycle nodes nomaxvalue nominvalue noorder schemas
                    sequences settings setval show
                    """);

    private NameQuoting() {}

    /** Whether the name means the same with quotes and without. */
    public static boolean isSimple(String name) {
        return PLAIN.matcher(name).matches() && !STANDARD.contains(name) && !OWN.contains(name);
    }

    /** The name as SQL takes it: bare if that is the same. */
    public static String quotedIfNeeded(String name) {
        return isSimple(name) ? name : SqlQuotes.identifier(name);
    }

    /** All words of the dialect that are none of SQL:2003, with commas. */
    public static String keywords() {
        Set<String> all = new TreeSet<>(OWN);
        all.addAll(FREE);
        return String.join(",", all);
    }

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }
}
