package io.nextval.server.query.function;

import io.nextval.server.query.value.Types;
import io.nextval.sql.model.ReservedWords;
import io.nextval.sql.text.PostgresWords;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.jspecify.annotations.Nullable;

import java.util.Iterator;

/** The rows of {@code pg_get_keywords()}: the words that need quotes in some place of a name. */
final class Keywords {
    private Keywords() {}

    static RelDataType rowType(RelDataTypeFactory factory) {
        RelDataType text = Types.nullable(factory, "text");
        return factory.builder()
                .add("word", text)
                .add("catcode", text)
                .add("barelabel", Types.nullable(factory, "bool"))
                .add("catdesc", text)
                .add("baredesc", text)
                .build();
    }

    static Iterator<@Nullable Object[]> rows() {
        return ReservedWords.all().stream().<@Nullable Object[]>map(Keywords::row).iterator();
    }

    private static @Nullable Object[] row(String word) {
        String code = PostgresWords.isName(word) ? "U" : PostgresWords.isUserName(word) ? "T" : "R";
        String category =
                switch (code) {
                    case "U" -> "unreserved";
                    case "T" -> "reserved (can be function or type name)";
                    default -> "reserved";
                };
        boolean bare = PostgresWords.isBareLabel(word);
        return new @Nullable Object[] {
            word, code, bare, category, bare ? "can be bare label" : "requires AS"
        };
    }
}
