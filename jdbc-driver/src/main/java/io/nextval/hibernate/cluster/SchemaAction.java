package io.nextval.hibernate.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What becomes of sequences when a SessionFactory is built, by what happens to the tables. */
public enum SchemaAction {
    NOTHING,
    CREATE,
    VALIDATE;

    /** The settings that select the action, in Hibernate's order of precedence. */
    private static final List<String> SETTINGS =
            List.of(
                    "jakarta.persistence.schema-generation.database.action",
                    "javax.persistence.schema-generation.database.action",
                    "hibernate.hbm2ddl.auto");

    public static SchemaAction of(Map<String, Object> settings) {
        return switch (text(settings)) {
            case "create", "create-only", "create-drop", "drop-and-create", "update" -> CREATE;
            case "validate" -> VALIDATE;
            default -> NOTHING;
        };
    }

    /** Returns whether Hibernate compares the schema with its model, and drops nothing. */
    public static boolean inspects(Map<String, Object> settings) {
        return List.of("validate", "update").contains(text(settings));
    }

    private static String text(Map<String, Object> settings) {
        for (String setting : SETTINGS) {
            Object value = settings.get(setting);
            if (value != null && !value.toString().isBlank()) {
                return value.toString().strip().toLowerCase(Locale.ROOT).replace('_', '-');
            }
        }
        return "";
    }
}
