package io.nextval.hibernate.aftercommit;

import org.hibernate.HibernateException;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Selectable;
import org.hibernate.sql.Template;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Has Hibernate render the SQL fragments of a mapping as templates, in which a marker stands before
 * each column of the entity's row. Immutable.
 *
 * <p>It uses reflection, because the methods' parameters and the marker differ between Hibernate's
 * versions.
 */
record SqlTemplates(SessionFactoryImplementor factory) {

    /** Of a column with its read transformer, or of a formula. */
    String of(Selectable selectable) {
        return render(Selectable.class, selectable, "getTemplate", List.of());
    }

    String ofRestriction(String condition) {
        return render(Template.class, null, "renderWhereStringTemplate", List.of(condition));
    }

    /** Returns the SQL of a template, for the row of this table or alias. */
    static String qualified(String template, String qualifier) {
        try {
            return template.replace(
                    (String) Template.class.getField("TEMPLATE").get(null), qualifier);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private String render(
            Class<?> owner, @Nullable Object target, String name, List<String> texts) {
        int count = texts.size();
        try {
            Method method =
                    Stream.of(owner.getMethods())
                            .filter(
                                    each ->
                                            each.getName().equals(name)
                                                    && each.getParameterCount() >= count + 2)
                            .filter(each -> each.getParameterTypes()[count] == Dialect.class)
                            .findFirst()
                            .orElseThrow(() -> new NoSuchMethodException(name));
            List<Object> arguments = new ArrayList<>(texts);
            arguments.add(factory.getJdbcServices().getDialect());
            arguments.add(factory.getTypeConfiguration());
            if (method.getParameterCount() > arguments.size()) { // version 6
                arguments.add(factory.getQueryEngine().getSqmFunctionRegistry());
            }
            return (String) method.invoke(target, arguments.toArray());
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private static HibernateException unsupported(ReflectiveOperationException cause) {
        return new HibernateException(
                "afterCommit cannot render a formula, a restriction or a transformer with this version of Hibernate",
                cause);
    }
}
