package io.nextval.server.cli.attach;

import io.nextval.server.cli.attach.Dialect.Trigger;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the application's triggers that a rehearsal must not run, because no rollback undoes what
 * they do. It follows their calls by the names in their sources. Stateless.
 */
final class LastingEffects {
    // Each lists a name, its source, and whether using it has a lasting effect.
    private static final String POSTGRES =
            """
            SELECT proname, prosrc, CASE WHEN lanname IN ('sql', 'plpgsql') THEN 0 ELSE 1 END \
            FROM pg_proc p JOIN pg_language l ON l.oid = prolang JOIN pg_namespace n ON n.oid = pronamespace \
            WHERE nspname NOT IN ('pg_catalog', 'information_schema') \
            AND (lanname NOT IN ('c', 'internal') OR proname ~ '^(dblink|http)')""";

    private static final String MYSQL =
            """
            SELECT routine_name, routine_definition, routine_definition IS NULL FROM information_schema.routines \
            WHERE routine_schema <> 'sys' UNION ALL \
            SELECT table_name, '', 1 FROM information_schema.tables WHERE table_type = 'BASE TABLE' AND engine <> 'InnoDB' \
            AND table_schema NOT IN ('mysql', 'performance_schema', 'sys')""";

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_$]+");
    private static final Pattern DRAW =
            Pattern.compile("(?i)\\b(nextval|setval)\\s*\\(|\\bnext\\s+value\\b");

    private LastingEffects() {}

    /**
     * Returns the names of the triggers that leave the database, write to a table without
     * transactions, or draw the application's own numbers from a sequence. A gap in another
     * sequence is harmless.
     */
    static Set<String> of(Subject subject, List<Trigger> triggers) throws SQLException {
        Set<String> lasting = new LinkedHashSet<>();
        if (triggers.isEmpty() || subject.dialect() instanceof SqliteDialect) {
            return lasting;
        }
        List<List<String>> routines =
                subject.session()
                        .rows(subject.dialect() instanceof PostgresDialect ? POSTGRES : MYSQL);
        Set<String> ofNumber = words(subject.columns().number());
        for (Trigger trigger : triggers) {
            Set<String> words = words(trigger.source());
            Set<List<String>> used = new HashSet<>();
            for (int known = -1; known < used.size(); ) {
                known = used.size();
                for (List<String> routine : routines) {
                    if ((words.contains(routine.get(0).toLowerCase(Locale.ROOT))
                                    || routine.get(1).equals(trigger.source()))
                            && used.add(routine)) {
                        words.addAll(words(routine.get(1)));
                    }
                }
            }
            boolean draws =
                    DRAW.matcher(trigger.source()).find()
                            || used.stream()
                                    .anyMatch(routine -> DRAW.matcher(routine.get(1)).find());
            if ((draws && words.containsAll(ofNumber))
                    || used.stream().anyMatch(routine -> routine.get(2).equals("1"))) {
                lasting.add(trigger.name());
            }
        }
        return lasting;
    }

    private static Set<String> words(String source) {
        return WORD.matcher(source.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
