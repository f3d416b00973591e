package io.nextval.sql.statement;

import io.nextval.rules.Durations;
import io.nextval.rules.SqlQuotes;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceOptions;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.StringJoiner;

/** Writes statements as canonical SQL, which parses back to an equal statement. */
public final class StatementText {
    private static final String EXPLAIN = "EXPLAIN ";

    private StatementText() {}

    /** Returns the statement's canonical text, without a trailing semicolon. */
    public static String of(Statement statement) {
        if (statement instanceof Select select) {
            return select(select);
        } else if (statement instanceof ForwardSetval set) {
            return ExpressionText.of(set);
        } else if (statement instanceof Query query) {
            return query.text();
        } else if (statement instanceof CreateSequence create) {
            String text = "CREATE SEQUENCE " + (create.ifNotExists() ? "IF NOT EXISTS " : "");
            return text + create.name().toSql() + options(create.options());
        } else if (statement instanceof AlterSequence alter) {
            return alter(alter);
        } else if (statement instanceof RenameSequence rename) {
            return (rename.ifExists() ? "ALTER SEQUENCE IF EXISTS " : "ALTER SEQUENCE ")
                    + rename.name().toSql()
                    + ' '
                    + rename.clause();
        } else if (statement instanceof DropSequence drop) {
            List<String> names = drop.names().stream().map(QualifiedName::toSql).toList();
            return (drop.ifExists() ? "DROP SEQUENCE IF EXISTS " : "DROP SEQUENCE ")
                    + String.join(", ", names);
        } else if (statement instanceof CreateSchema create) {
            return (create.ifNotExists() ? "CREATE SCHEMA IF NOT EXISTS " : "CREATE SCHEMA ")
                    + Identifier.quoteIfNeeded(create.name());
        } else if (statement instanceof DropSchema drop) {
            List<String> names = drop.names().stream().map(Identifier::quoteIfNeeded).toList();
            return (drop.ifExists() ? "DROP SCHEMA IF EXISTS " : "DROP SCHEMA ")
                    + String.join(", ", names)
                    + (drop.cascade() ? " CASCADE" : "");
        } else if (statement instanceof CommentOnSequence comment) {
            String text = comment.comment();
            return "COMMENT ON SEQUENCE "
                    + comment.name().toSql()
                    + " IS "
                    + (text == null ? "NULL" : SqlQuotes.literal(text));
        } else if (statement instanceof AddOptimizer add) {
            return "ALTER SEQUENCE "
                    + add.name().toSql()
                    + " ADD OPTIMIZER "
                    + SqlQuotes.literal(add.optimizer())
                    + (add.replaced().isEmpty()
                            ? ""
                            : " INSTEAD OF " + SqlQuotes.literal(add.replaced()));
        } else if (statement instanceof AddKeys add) {
            return "ALTER SEQUENCE "
                    + add.name().toSql()
                    + " ADD KEYS "
                    + SqlQuotes.literal(add.packed());
        } else if (statement instanceof AddAccounts add) {
            return "ALTER SEQUENCE "
                    + add.name().toSql()
                    + " ADD ACCOUNTS "
                    + SqlQuotes.literal(add.packed());
        } else if (statement instanceof AlterSequenceQuota quota) {
            return "ALTER SEQUENCE "
                    + quota.name().toSql()
                    + " QUOTA"
                    + (quota.keys() == null ? "" : " KEYS " + AlterSequenceQuota.text(quota.keys()))
                    + (quota.accounts() == null
                            ? ""
                            : " ACCOUNTS " + AlterSequenceQuota.text(quota.accounts()));
        } else if (statement instanceof AlterCounters alter) {
            return "ALTER SEQUENCE " + alter.name().toSql() + ' ' + alter.clause();
        } else if (statement instanceof AdvanceCounters advance) {
            return CounterText.of(advance);
        } else if (statement instanceof ShowCounters show) {
            return CounterText.of(show);
        } else if (statement instanceof ShowKeys show) {
            return "SHOW KEYS PART " + show.part();
        } else if (statement instanceof ForDatabase of) {
            return forDatabase(of.database()) + of(of.statement());
        } else if (statement instanceof UseSequence use) {
            String place = use.value() == null ? "" : use.called() ? " AFTER " : " FROM ";
            return forDatabase(use.database())
                    + "USE SEQUENCE "
                    + use.name().toSql()
                    + place
                    + (use.value() == null ? "" : use.value());
        } else if (statement instanceof AlterSequenceOwner alter) {
            return UserText.owner(alter);
        } else if (statement instanceof CreateUser create) {
            return UserText.create(create);
        } else if (statement instanceof AlterUser alter) {
            return UserText.alter(alter);
        } else if (statement instanceof DropUser drop) {
            return UserText.drop(drop);
        } else if (statement instanceof Grant grant) {
            return UserText.grant(grant);
        } else if (statement instanceof GrantMonitor grant) {
            return UserText.monitor(grant);
        } else if (statement instanceof RemoveNode remove) {
            return "ALTER CLUSTER REMOVE NODE " + Identifier.quoteIfNeeded(remove.node());
        } else if (statement instanceof AddHost add) {
            return "ALTER CLUSTER ADD HOST " + SqlQuotes.literal(add.host());
        } else if (statement instanceof SetReplicas set) {
            return "ALTER CLUSTER SET REPLICAS " + set.replicas();
        } else if (statement instanceof SetGroups set) {
            return "ALTER CLUSTER SET GROUPS " + (set.groups() == null ? "DEFAULT" : set.groups());
        } else if (statement instanceof SetLeaderZone set) {
            String zone = set.zone();
            return "ALTER CLUSTER SET LEADER ZONE "
                    + (zone == null ? "DEFAULT" : SqlQuotes.literal(zone));
        } else if (statement instanceof Show show) {
            return show(show);
        } else if (statement instanceof ShowVariable show) {
            return "SHOW "
                    + (show.name().equals("all") ? "ALL" : SessionText.variable(show.name()));
        } else if (statement instanceof SetConfig set) {
            return SessionText.of(set);
        } else if (statement instanceof Session session) {
            return SessionText.of(session);
        } else if (statement instanceof CounterCall call) {
            return CounterText.of(call);
        } else if (statement instanceof AccountCall call) {
            return "SELECT " + ExpressionText.of(call);
        }
        return explain(((Explain) statement).statement());
    }

    /** A query keeps its offsets: EXPLAIN goes into the space before it, if it fits. */
    private static String explain(Statement statement) {
        String text = of(statement);
        int blank = 0;
        while (blank < text.length() && text.charAt(blank) == ' ') {
            blank++;
        }
        return blank < EXPLAIN.length()
                ? EXPLAIN + text.substring(blank)
                : text.substring(0, blank - EXPLAIN.length()) + EXPLAIN + text.substring(blank);
    }

    private static String forDatabase(String label) {
        return "FOR DATABASE " + SqlQuotes.literal(label) + ' ';
    }

    private static String alter(AlterSequence alter) {
        AlterSequence.Restart restart = alter.restart();
        boolean nothing = alter.options().equals(SequenceOptions.NONE) && restart == null;
        return "ALTER SEQUENCE "
                + (alter.ifExists() ? "IF EXISTS " : "")
                + alter.name().toSql()
                + (nothing ? " OWNED BY NONE" : options(alter.options()))
                + (restart == null ? "" : " RESTART")
                + (restart == null || restart.value() == null ? "" : " WITH " + restart.value());
    }

    private static String options(SequenceOptions options) {
        StringBuilder text = new StringBuilder();
        if (options.dataType() != null) {
            text.append(" AS ").append(options.dataType().sqlName());
        }
        if (options.start() != null) {
            text.append(" START WITH ").append(options.start());
        }
        if (options.increment() != null) {
            text.append(" INCREMENT BY ").append(options.increment());
        }
        bound(text, "MINVALUE", options.minValue());
        bound(text, "MAXVALUE", options.maxValue());
        if (options.cycle() != null) {
            text.append(options.cycle() ? " CYCLE" : " NO CYCLE");
        }
        if (options.cache() != null) {
            text.append(options.cache() == 1 ? " NO CACHE" : " CACHE " + options.cache());
        }
        if (options.ordered() != null) {
            text.append(options.ordered() ? " ORDER" : " NOORDER");
        }
        if (options.keepKeysSeconds() != null) {
            text.append(" KEEP KEYS '").append(Durations.text(options.keepKeysSeconds()));
            text.append('\'');
        }
        if (options.accounts() != null) {
            text.append(options.accounts() ? " WITH ACCOUNTS" : " WITHOUT ACCOUNTS");
        }
        Long summarizeAfter = options.summarizeAfterSeconds();
        if (summarizeAfter != null) {
            text.append(
                    summarizeAfter == 0
                            ? " NO SUMMARIZE"
                            : " SUMMARIZE AFTER '" + Durations.text(summarizeAfter) + "'");
        }
        text.append(options.numbering().toSql());
        if (options.loading() != null) {
            text.append(options.loading() ? " LOADING" : " NO LOADING");
        }
        if (options.isProtected() != null) {
            text.append(options.isProtected() ? " PROTECTED" : " NO PROTECTED");
        }
        return text.toString();
    }

    private static void bound(
            StringBuilder text, String option, SequenceOptions.@Nullable Bound bound) {
        if (bound != null) {
            text.append(
                    bound.value() == null ? " NO " + option : " " + option + " " + bound.value());
        }
    }

    private static String show(Show show) {
        String name = show.name() == null ? "" : show.name().toSql();
        String text =
                switch (show.what()) {
                    case CREATE_SEQUENCE -> "SHOW CREATE SEQUENCE " + name;
                    case DESCRIBE -> "DESCRIBE " + name;
                    case GRANTS -> "SHOW GRANTS" + (name.isEmpty() ? "" : " ON SEQUENCE " + name);
                    case SEQUENCES -> "SHOW SEQUENCES" + (name.isEmpty() ? "" : " FROM " + name);
                    default -> "SHOW " + show.what().name();
                };
        String pattern = show.pattern();
        return pattern == null ? text : text + " LIKE " + SqlQuotes.literal(pattern);
    }

    private static String select(Select select) {
        StringJoiner items = new StringJoiner(", ");
        for (SelectItem item : select.items()) {
            String text = ExpressionText.of(item.expression());
            boolean plain = item.label().equals(ExpressionText.label(item.expression()));
            items.add(plain ? text : text + " AS " + Identifier.quoteIfNeeded(item.label()));
        }
        if (!select.subquery().isEmpty()) {
            Select inner = new Select(select.subquery(), select.rows(), select.parameterCount());
            return "SELECT " + items + " FROM (" + select(inner) + ") AS subquery";
        } else if (select.rows() instanceof RowSource.Series series) {
            List<String> bounds =
                    List.of(ExpressionText.of(series.from()), ExpressionText.of(series.to()));
            return "SELECT "
                    + items
                    + " FROM generate_series("
                    + String.join(", ", bounds)
                    + ")"
                    + seriesAlias(select);
        }
        return "SELECT "
                + items
                + (select.rows() instanceof RowSource.LimitedRow ? " LIMIT ?" : "");
    }

    private static String seriesAlias(Select select) {
        for (Expression node : select.nodes()) {
            if (node instanceof Expression.SeriesValue) {
                return " AS " + ExpressionText.of(node);
            }
        }
        return "";
    }
}
